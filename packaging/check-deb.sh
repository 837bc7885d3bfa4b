#!/usr/bin/env bash
# check-deb.sh DEB: installs the package in a minimal Debian, and tests it there: a command, version, a tour on a real server,
# window, link, upgrade with existing data, removal.
#
# Needs Xvfb and what packaging/system.sh needs. If it can't create the system, it prints why and skips, or fails with RESEAT_CI=true.
# BAO=/path selects the server's program; by default it is the one in the tests' cache folder.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/isolate.sh
. packaging/system.sh
deb=$(readlink -f "$1")
began=$SECONDS
say() { printf '%4d s  %s\n' $((SECONDS - began)) "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT

dpkg-deb -R "$deb" "$work/before"
[ "$(ls "$work/before/DEBIAN")" = control ] || fail "a script would run at installation"
packaging/check-desktop.sh "$work/before" > /dev/null

for tool in Xvfb xwd; do command -v $tool > /dev/null || skip "$tool is not installed."; done
root=$work/root
fresh_system "$root"
say "a fresh system with $(find "$root/var/lib/dpkg/info" -name '*.list' | wc -l) packages"

as_admin() { inside setpriv --reuid 1000 --regid 1000 --clear-groups env -i HOME=/home/admin LANG=C.UTF-8 \
    PATH=/usr/local/bin:/usr/bin:/bin DISPLAY="${DISPLAY:-}" BAO_ADDR="${BAO_ADDR:-}" BAO_TOKEN="${BAO_TOKEN:-}" "$@"; }
install_deb() {
    cp "$1" "$root/tmp/reseat.deb"
    DEBIAN_FRONTEND=noninteractive inside apt-get install -y -qq --no-install-recommends /tmp/reseat.deb > "$work/apt.log" 2>&1 \
        || { tail -20 "$work/apt.log"; fail "apt did not install $1"; }
}

# a CI runner: the same files as in the archive, before any library of a display is installed
[ -z "$(find "$root/usr/lib" -name 'libX11*' -o -name 'libgtk*' -o -name 'libfreetype*')" ] || fail "the system isn't bare"
cp -R "$work/before/usr/lib/reseat" "$root/opt/unpacked"
as_admin /opt/unpacked/bin/reseat reload --due --practice --yes --data /home/admin/bare > "$work/bare.log" 2>&1 \
    || { cat "$work/bare.log"; fail "a command without the libraries of a display"; }
rm -rf "$root/opt/unpacked" "$root/home/admin/bare"
say "without the libraries of a display: $(tail -1 "$work/bare.log")"

# an older package: the same program with a lower version
sed -i 's/^Version: .*/Version: 0.0.1/' "$work/before/DEBIAN/control"
dpkg-deb --root-owner-group -Znone -b "$work/before" "$work/before.deb" > /dev/null
rm -rf "$work/before"
install_deb "$work/before.deb"
say "the build before is installed, with $(find "$root/var/lib/dpkg/info" -name '*.list' | wc -l) packages in all"
# The launcher itself loads libjvm. The two GPU libraries are only recommended, because rendering works without them.
missing=$(inside sh -c 'ldd /usr/lib/reseat/lib/*.so' 2> /dev/null | grep 'not found' | sort -u || true)
[ -z "$(grep -vE 'libGL\.so|libXxf86vm\.so|libjvm\.so' <<< "$missing")" ] || fail "libraries are missing: $missing"

as_admin reseat --version
as_admin test -r /usr/lib/reseat/manual/guide.html || fail "the manual is missing"
for file in man/man1/reseat-reload.1.gz bash-completion/completions/reseat zsh/vendor-completions/_reseat; do
    as_admin test -r "/usr/share/$file" || fail "$file is missing"
done
as_admin reseat --help | grep -q -- --practice || fail "--help says nothing of --practice"

bao=${BAO:-$(find "${XDG_CACHE_HOME:-$HOME/.cache}/reseat/bao" -name bao -type f 2> /dev/null | sort -V | tail -1)}
if [ -n "$bao" ]; then
    install -m 755 "$bao" "$root/usr/local/bin/bao"
    # in one command, because the server ends with it
    BAO_ADDR=http://127.0.0.1:$((20000 + RANDOM % 20000)) BAO_TOKEN=root-for-this-check
    export BAO_ADDR BAO_TOKEN
    as_admin sh -c 'bao server -dev -dev-no-store-token -dev-root-token-id="$BAO_TOKEN" \
            -dev-listen-address="${BAO_ADDR#http://}" > "$HOME/server.log" 2>&1 &
        tries=0
        until bao status > /dev/null 2>&1; do
            tries=$((tries + 1)); [ $tries -lt 100 ] || exit 1; sleep 0.2
        done
        exec reseat --tour "$HOME/tour" --tour-server --tour-mount secret/' > "$work/tour.log" \
        || { cat "$work/tour.log" "$root/home/admin/server.log"; fail "the tour of a real server"; }
    unset BAO_ADDR BAO_TOKEN
elif [ "${RESEAT_CI:-}" = true ]; then
    fail "no bao in the cache folder: run the tests first, or name one with BAO=/path"
else
    echo "The tour uses the practice cluster: no bao in the cache folder."
    as_admin reseat --tour /home/admin/tour > "$work/tour.log" || { cat "$work/tour.log"; fail "the tour of practice"; }
fi
grep -E '^(Connected|verdict)' "$work/tour.log"
[ -s "$root/home/admin/tour/verdict-dark-1280x800.png" ] || fail "the tour drew no picture of its verdict"
say "tour: $(find "$root/home/admin/tour" -name '*.png' | wc -l) pictures"
rm -f "$root/usr/local/bin/bao"

# data of a user before the upgrade
state=$root/home/admin/.local/state/reseat
settings=$root/home/admin/.config/reseat/settings.json
inside setpriv --reuid 1000 --regid 1000 --clear-groups sh -c 'cd /home/admin
    mkdir -p .config/reseat .local/state && cp -R tour/data .local/state/reseat && chmod 700 .local/state/reseat
    rm -f .local/state/reseat/*.log* .local/state/reseat/*.json
    echo "{ \"theme\": \"DARK\", \"textPercent\": 110, \"width\": 1000, \"height\": 700 }" > .config/reseat/settings.json'
journal=$(sha256sum < "$state/journal.db")
kept=$(sha256sum < "$settings")

install_deb "$deb"
[ "$(inside dpkg-query -W -f '${Version}' reseat)" = "$(dpkg-deb -f "$deb" Version)" ] || fail "no upgrade"
say "upgraded to $(dpkg-deb -f "$deb" Version)"
as_admin_window() { as_admin reseat "$@"; }
export -f inside as_admin as_admin_window
export root
.ci/window --picture target/installed.xwd bash -c 'as_admin_window --practice'
grep -q ' ERROR ' "$state/reseat.log" && { cat "$state/reseat.log"; fail "the log has errors"; }
[ -z "$(find "$root/home/admin" -name '*.broken')" ] || fail "settings were set aside"
[ "$(sha256sum < "$settings")" = "$kept" ] || fail "settings were changed by the upgrade"
# other users can't read the folder or its files
if inside setpriv --reuid 1001 --regid 1001 --clear-groups sh -c 'ls /home/admin/.local/state/reseat/' > /dev/null 2>&1; then
    fail "another person may look into the folder of the journal"
fi
say "window of the upgraded program, with the settings and the journal of before"

inside apt-get remove -y -qq reseat > "$work/apt.log" 2>&1 || { cat "$work/apt.log"; fail "apt did not remove it"; }
left=$(find "$root/usr" "$root/etc" "$root/var" "$root/opt" -iname '*reseat*' | grep -v '^.*/var/log/' || true)
[ -z "$left" ] || fail "left behind: $left"
[ "$(sha256sum < "$settings")" = "$kept" ] && [ -s "$state/journal.db" ] || fail "settings or journal are gone"
[ "$(sha256sum < "$state/journal.db")" = "$journal" ] || echo "(the window wrote to the journal, as it may)"
say "removed; settings and journal stay"
[ $((SECONDS - began)) -le 480 ] || echo "It took longer than the 8 minutes that are meant for it." >&2
