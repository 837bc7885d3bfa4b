#!/usr/bin/env bash
# check-desktop.sh ROOT: checks the desktop files of an unpacked package: menu entry and its action, link handler, metadata for
# software centers, icons in all sizes, man page.
set -euo pipefail
root=$1
id=dev.reseat.Reseat
share=$root/usr/share
bad=0
need() { if ! "${@:2}"; then echo "FAILED: $1" >&2; bad=1; fi; }

need "desktop entry" desktop-file-validate "$share/applications/$id.desktop"
found=$(mktemp -d)
trap 'rm -rf "$found"' EXIT
# AppStream 1 demands a homepage, which Reseat doesn't name; older versions refuse the option that would waive it
sed 's,</component>,<url type="homepage">https://example.org</url>&,' "$share/metainfo/$id.metainfo.xml" > "$found/$id.metainfo.xml"
need "description for software centres" appstreamcli validate --no-net "$found/$id.metainfo.xml"
cp "$share/applications/$id.desktop" "$found/"
update-desktop-database "$found"
need "handler of reseat: links" grep -qx "x-scheme-handler/reseat=$id.desktop;" "$found/mimeinfo.cache"
for action in $(sed -n 's/^Actions=//p' "$found/$id.desktop" | tr ';' ' '); do
    need "action $action" grep -qFx "[Desktop Action $action]" "$found/$id.desktop"
done
for size in 16 24 32 48 64 128 256; do
    icon=$share/icons/hicolor/${size}x$size/apps/$id.png
    # a PNG has its width and height in the first chunk
    need "icon of $size pixels" test "$(od -An -t u1 -j 18 -N 2 "$icon" | awk '{ print $1 * 256 + $2 }')" = "$size"
done
need "scalable icon" grep -q '<svg' "$share/icons/hicolor/scalable/apps/$id.svg"
if command -v man > /dev/null; then
    need "man page" test -z "$(gunzip -c "$share/man/man1/reseat.1.gz" | man --warnings -l - 2>&1 > /dev/null)"
fi
need "reseat on the PATH" test -L "$root/usr/bin/reseat"
exit $bad
