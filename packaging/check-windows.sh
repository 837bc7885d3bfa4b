#!/usr/bin/env bash
# check-windows.sh [CHECK ...]: runs Reseat on a Java for Windows under Wine. The checks are tour, commands, keychain and tests; all by default.
# TESTS=PATTERN limits the tests to classes whose full name matches. Logs and pictures go to target/windows.
#
# Needs Debian, root, debootstrap, iproute2, Xvfb, ImageMagick, micromamba, Maven and a JDK 25. The first run puts Wine and Java into
# the user's cache folder (2 GB). That Java is 24, because conda-forge has no newer one for Windows.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/system.sh
say() { printf '%4d s  %s\n' $SECONDS "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }

checks=("$@")
[ $# -gt 0 ] || checks=(tour commands keychain tests)
for check in "${checks[@]}"; do
    case $check in tour | commands | keychain | tests) ;; *) echo "no such check: $check" >&2; exit 2 ;; esac
done
why=$(cannot_make_system)
[ -z "$why" ] || fail "$why"
for tool in ip Xvfb identify micromamba mvn; do command -v $tool > /dev/null || fail "$tool is not installed."; done

cache=${XDG_CACHE_HOME:-$HOME/.cache}/reseat
root=$cache/wine
work=$PWD/target/windows
rm -rf "$work"
mkdir -p "$work" "$cache"

# Debian 13 has Wine 10. Under older ones, Java crashes when it lists the network cards.
if [ ! -e "$root/complete" ]; then
    rm -rf --one-file-system "$root"
    why=$(make_system "$root" trixie) || fail "$why"
    {
        inside apt-get update -qq &&
            DEBIAN_FRONTEND=noninteractive inside apt-get install -y --no-install-recommends \
                wine wine64 libgl1 libgl1-mesa-dri fonts-dejavu-core &&
            micromamba create -y --platform win-64 -p "$root/opt/java" -c conda-forge openjdk=24
    } > "$work/install.log" 2>&1 || fail "the installation, see $work/install.log"
    touch "$root/complete"
fi

# even the tour needs a display, because Wine draws text through OpenGL
trap 'kill "${xvfb:-}" 2> /dev/null || true' EXIT
Xvfb -displayfd 3 -screen 0 1920x1080x24 -nolisten tcp 3> "$work/display" > /dev/null 2>&1 &
xvfb=$!
until [ -s "$work/display" ]; do
    kill -0 $xvfb || fail "Xvfb does not start"
    read -r -t 0.1 <> <(:) || true
done

# windows PROGRAM ARGUMENTS: runs it in the checkout, with no network but its own loopback. Its processes end with it.
# Java fails to write to a file that Wine has inherited, so the output goes through a pipe.
windows() {
    # shellcheck disable=SC2016 # the inner shell expands these
    unshare --mount --net --pid --fork --kill-child --mount-proc="$root/proc" sh -ec '
        ip link set lo up
        for folder in /dev /tmp/.X11-unix "$PWD"; do mkdir -p "$0$folder"; mount --rbind "$folder" "$0$folder"; done
        exec chroot "$0" "$@"' "$root" \
        env -i -C "$PWD" PATH=/usr/bin:/bin LANG=C.UTF-8 USER=admin DISPLAY=":$(cat "$work/display")" WINEPREFIX="$work/drive" \
        WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' \
        sh -c 'wine "$@"; code=$?; wineserver --wait; exit $code' wine "$@" < /dev/null 2>&1 | tr -d '\r'
}
java() {
    windows /opt/java/Library/lib/jvm/bin/java.exe -XX:-PrintWarnings -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -Dprism.lcdtext=false -Dstdout.encoding=UTF-8 "$@"
}
windows wineboot --init > "$work/boot.log" || fail "Wine does not start, see $work/boot.log"
say "$(windows --version | tail -1), $(java --version | sed -n 1p)"

# The tests run on the class path, with JUnit's console in place of Maven.
property() { sed -n "s,.*<$1>\(.*\)</$1>.*,\1,p" pom.xml | sed -n 1p; }
maven() { mvn -q -B -Djavafx.platform=win "$@" > "$work/maven.log" 2>&1 || fail "Maven, see $work/maven.log"; }
junit=$(property junit.version)
maven dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$work/modules"
maven dependency:copy-dependencies -DexcludeGroupIds=org.junit -DoutputDirectory="$work/jars" \
    dependency:copy -Dartifact="org.junit.platform:junit-platform-console-standalone:${junit/#5./1.}"
# JavaFX's jars without a system in their name are empty
rm "$work"/{modules,jars}/javafx-*[0-9].jar
find src/main/java -name '*.java' > "$work/main.args"
find src/test/java -name '*.java' > "$work/test.args"
javac=("$JAVA_HOME/bin/javac" -g -proc:none -nowarn -Xlint:none)
"${javac[@]}" --release 24 -d "$work/classes" --module-path "$work/modules" @"$work/main.args"
# not --release, because tests that don't run here may use what is new in Java 25
"${javac[@]}" -source 24 -target 24 -d "$work/test-classes" -cp "$work/classes:$work/jars/*" @"$work/test.args"
cp -R src/main/resources/. "$work/classes"
cp -R src/test/resources/. "$work/test-classes"
echo "version=$(property version)" > "$work/classes/dev/reseat/app/version.properties"
"$JAVA_HOME/bin/java" -cp "$work/jars/*" packaging/Manual.java target/manual
say "compiled"

# as modules and with the options of the packages, because the class path would hide a missing export
mapfile -t program < <(grep '^--' packaging/java.args)
program+=(--module-path "$work/classes;$work/modules")

check_tour() {
    java "${program[@]}" --module dev.reseat/dev.reseat.app.Main --tour "$work/tour" > "$work/tour.log" || return
    grep -a '^verdict' "$work/tour.log" || return
    ! grep -a Exception "$work/tour.log" || return
    [ "$(identify -format %k "$work/tour/board-light-1280x800.png")" -gt 100 ]
}

check_commands() {
    local main=("${program[@]}" --module dev.reseat/dev.reseat.app.Main) code=0
    java "${main[@]}" reload --due --practice --yes --data "$work/commands" > "$work/commands.log" || return
    grep -a '^Run .*: verified' "$work/commands.log" || return
    java "${main[@]}" status --practice --check --json --data "$work/commands" >> "$work/commands.log" || code=$?
    [ $code = 3 ] && grep -aq '"reseat-status/1"' "$work/commands.log"
}

check_keychain() {
    java "${program[@]}" --patch-module dev.reseat="$work/test-classes" --module dev.reseat/dev.reseat.profile.KeychainCheck \
        | tee "$work/keychain.log"
}

check_tests() {
    local code=0 left_out=(
        SingleInstanceTest # Wine has no Unix sockets
        ManualFilesTest    # and no symbolic links
        ArchitectureTest   # reads the classes of Maven's build
    )
    java -ea -Dglass.platform=Headless -Dprism.order=sw -Djavafx.animation.pulse=250 --enable-native-access=ALL-UNNAMED \
        -cp "$(printf 'Z:%s;' "$work"/{test-classes,classes} "$work"/jars/*.jar)" org.junit.platform.console.ConsoleLauncher execute \
        --select-package dev.reseat --include-engine junit-jupiter --exclude-tag 'pictures | real | slow | screen' \
        --include-classname "${TESTS:-.*Test}" --exclude-classname ".*\.($(IFS='|' && echo "${left_out[*]}"))" \
        --fail-if-no-tests --details testfeed --disable-ansi-colors > "$work/tests.log" || code=$?
    grep -aE ':: FAILED|tests (successful|failed|skipped|aborted)' "$work/tests.log"
    return $code
}

bad=0
for check in "${checks[@]}"; do
    if "check_$check"; then say "$check passed"; else say "$check FAILED, see $work/$check.log"; bad=1; fi
done
exit $bad
