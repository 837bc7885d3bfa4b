#!/usr/bin/env bash
# Creates the packages for this system in target/packages, with checksums and the bill of materials. jpackage creates all but the
# archives. Linux: tar, deb, rpm. macOS: dmg. Windows (in Git's bash, needs WiX): zip, msi, msi-user.
#
# package.sh [--without-image] [KIND ...]     all packages of this system, or only the named ones
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/platform.sh
. packaging/epoch.sh

image=yes
if [ "${1:-}" = --without-image ]; then image=no; shift; fi
case $system in
    linux)
        kinds=(tar)
        command -v dpkg-deb > /dev/null && kinds+=(deb)
        command -v rpmbuild > /dev/null && kinds+=(rpm)
        ;;
    macos) kinds=(dmg) ;;
    windows) kinds=(zip msi msi-user) ;;
esac
[ $# = 0 ] || kinds=("$@")
if [ $image = yes ]; then packaging/image.sh; fi
packaging/check-image.sh target/image

# between releases, ~ and the build's time follow the version, so that each build sorts after older ones and before the release
version=$(sed -n 's/^version=//p' target/classes/dev/reseat/app/version.properties)
[ "$version" = "${version%-SNAPSHOT}" ] || version="${version%-SNAPSHOT}~$(epoch %Y%m%d.%H%M%S)"
# macOS and Windows accept only three numbers, and on macOS the first can't be 0
case $system in
    linux) number=$version ;;
    macos) number=${version%%[~-]*} number=${number/#0./1.} ;;
    windows) number=${version%%[~-]*} ;;
esac

packages=target/packages
name=$packages/reseat-$version-$platform
rm -rf "$packages"
mkdir -p "$packages"
cp target/image/reseat.cdx.json "$name.cdx.json"
pack() {
    "$JAVA_HOME/bin/jpackage" @packaging/jpackage/common.args "@packaging/jpackage/$system.args" \
        --app-version "$number" --dest "$packages" "$@"
}
for kind in "${kinds[@]}"; do
    case $kind in
        tar)
            tar --create --directory target --transform "s,^image,$(basename "$name")," --sort=name --owner=0 --group=0 \
                --numeric-owner --mtime="$EPOCH_DATE" image | gzip -6n > "$name.tar.gz"
            ;;
        # for packaging/linux/Reseat-post-image.sh; the compression doesn't depend on the distribution
        deb | rpm) SHELL=/bin/sh PROJECT=$PWD DPKG_DEB_COMPRESSOR_TYPE=xz pack --type "$kind" ;;
        dmg)
            pack --type dmg
            mv "$packages/Reseat-$number.dmg" "$name.dmg"
            ;;
        zip)
            pack --type app-image
            "$JAVA_HOME/bin/jar" --create --no-manifest --date "$EPOCH_DATE" --file "$name.zip" -C "$packages" Reseat
            rm -rf "$packages/Reseat"
            ;;
        msi)
            pack --type msi @packaging/jpackage/windows-msi.args --install-dir Reseat
            mv "$packages/Reseat-$number.msi" "$name.msi"
            ;;
        msi-user)
            # Not %LOCALAPPDATA%\Reseat: that has the reload history, and removing a package empties its folder.
            # Not Programs\Reseat: jpackage writes no removal for a folder in between, which WiX refuses (ICE64).
            pack --type msi @packaging/jpackage/windows-msi.args --win-per-user-install --install-dir ReseatApp
            mv "$packages/Reseat-$number.msi" "$name-user.msi"
            ;;
        *) echo "no such kind of package: $kind" >&2; exit 2 ;;
    esac
done
cd "$packages"
if command -v sha256sum > /dev/null; then sum=(sha256sum); else sum=(shasum -a 256); fi
"${sum[@]}" reseat* > SHA256SUMS
du -h reseat*
