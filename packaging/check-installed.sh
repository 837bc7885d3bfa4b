#!/usr/bin/env bash
# Installs each archive, dmg and msi of target/packages, runs the tour and two commands from there, and removes it.
# check-deb.sh and check-rpm.sh try the other packages. Pictures and logs go to target/installed.
#
# An msi replaces an installed Reseat, so run this on Windows only on a build machine.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/isolate.sh
. packaging/java-25.sh
. packaging/platform.sh
fail() { echo "FAILED: $*" >&2; exit 1; }

results=target/installed
folder=target/unpacked
rm -rf $results $folder
mkdir -p $results

# try PROGRAM
try() {
    local out=$results/${package##*/} code=0
    mkdir "$out"
    start "$1" --version
    start "$1" --tour "$out/tour" > "$out/tour.log" 2>&1 || fail "the tour: $(cat "$out/tour.log")"
    grep -a '^verdict: verified' "$out/tour.log" || fail "the tour verified nothing"
    if grep -a Exception "$out/tour.log"; then fail "the tour met an exception"; fi
    # a picture of one color has a few kilobytes
    [ "$(wc -c < "$out/tour/board-light-1280x800.png")" -gt 40000 ] || fail "the tour's picture of the board is empty"

    start "$1" reload --due --practice --yes --data "$out/data" > "$out/reload.log" 2>&1 || fail "reload: $(cat "$out/reload.log")"
    grep -a '^Run .*: verified' "$out/reload.log" || fail "reload verified nothing"
    start "$1" status --practice --check --json --data "$out/data" > "$out/status.json" || code=$?
    [ $code = 3 ] || fail "status --check ended with $code, although reloads are due"
    [[ $(tr -d '\r' < "$out/status.json") == '{'*'"reseat-status/1"'*'}' ]] || fail "status --json printed no document, or more"
}

# msi /i|/x: without the variable, Git's bash would take the options for paths
msi() {
    MSYS2_ARG_CONV_EXCL='*' msiexec "$1" "$(cygpath -aw "$package")" /qn /norestart /log "$(cygpath -aw $results/msiexec.log)" \
        || fail "msiexec $1, see $results/msiexec.log"
}

# try_msi FOLDER
try_msi() {
    local program history
    program=$(cygpath "$1")/reseat-console.exe
    history=$(cygpath "$LOCALAPPDATA")/reseat
    mkdir -p "$history"
    touch "$history/kept"
    msi /i
    try "$program"
    msi /x
    [ ! -e "$program" ] || fail "the program is still there"
    rm "$history/kept" || fail "the removal has deleted the user's data"
}

tried=no
for package in target/packages/*; do
    mkdir -p $folder
    case $package in
        *.tar.gz)
            tar -xzf "$package" -C $folder --strip-components 1
            try $folder/bin/reseat
            ;;
        *.zip)
            "$JAVA_HOME/bin/jar" --extract --file "$package" --dir $folder
            try $folder/Reseat/reseat-console.exe
            ;;
        *.dmg)
            volume=$(mktemp -d)
            hdiutil attach -nobrowse -readonly -mountpoint "$volume" "$package"
            cp -R "$volume/Reseat.app" $folder/
            # the system's scanners can keep a volume busy
            hdiutil detach -force "$volume" || echo "$volume stays mounted." >&2
            # if hdiutil fails once, jpackage copies the program in a way that can break its signature
            codesign --verify --deep --strict $folder/Reseat.app || fail "the signature of the program in the dmg is broken"
            try $folder/Reseat.app/Contents/MacOS/Reseat
            ;;
        *-user.msi) try_msi "$LOCALAPPDATA\\ReseatApp" ;;
        *.msi) try_msi "$PROGRAMFILES\\Reseat" ;;
        *) continue ;;
    esac
    rm -rf $folder
    tried=yes
    echo "$package works"
done
[ $tried = yes ] || fail "target/packages has no archive, dmg or msi"
