#!/bin/sh
# jpackage calls this script before it packs a deb or rpm. Adds the files for shells, desktops and software centers.
set -e
linux=$PROJECT/packaging/linux
id=dev.reseat.Reseat

# no installation scripts, because triggers of the desktop find menu entry, icons and links
rm -f DEBIAN/pre* DEBIAN/post*
mkdir -p usr/bin usr/share
ln -s ../lib/reseat/bin/reseat usr/bin/reseat
mv usr/lib/reseat/share/* usr/share/
rmdir usr/lib/reseat/share
gzip -9n usr/share/man/man1/*.1
# Debian's zsh doesn't search the usual folder
[ ! -d DEBIAN ] || mv usr/share/zsh/site-functions usr/share/zsh/vendor-completions
install -D -m 644 -t usr/share/applications "$linux/$id.desktop"
install -D -m 644 -t usr/share/metainfo "$linux/$id.metainfo.xml"
install -D -m 644 -t usr/share/doc/reseat "$PROJECT/src/docs/CHANGELOG.md"
# sandboxed browsers can read documentation only here
mv usr/lib/reseat/manual usr/share/doc/reseat/manual
ln -s ../../share/doc/reseat/manual usr/lib/reseat/manual
install -D -m 644 "$PROJECT/assets/icon.svg" usr/share/icons/hicolor/scalable/apps/$id.svg
for size in 16 24 32 48 64 128 256; do
    install -D -m 644 "$PROJECT/src/main/resources/dev/reseat/app/icons/reseat-$size.png" \
        usr/share/icons/hicolor/${size}x$size/apps/$id.png
done
chmod -R u=rwX,go=rX usr
