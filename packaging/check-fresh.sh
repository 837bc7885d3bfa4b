#!/usr/bin/env bash
# Runs the README's first commands in a system that has only a JDK 25 and Maven, as an ordinary user and as root.
#
# Copies the compiled classes, because compiling needs no other tools. Root runs only the practice reload and the tests of one
# package, to save time. Uses this machine's Maven and its downloads.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/system.sh
began=$SECONDS
say() { printf '%4d s  %s\n' $((SECONDS - began)) "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
why=$(cannot_make_system)
[ -z "$why" ] || skip "$why"
root=$work/root
why=$(make_system "$root") || skip "$why"

# at other paths, Maven would compile again
here=$root$PWD
downloads=$HOME/.m2/repository
mkdir -p "$root/usr/lib/jvm" "$root$downloads" "$here/target"
cp -rL "$JAVA_HOME" "$root/usr/lib/jvm/jdk-25"
cp -rL "$(mvn -v | sed -n 's/^.*Maven home: //p')" "$root/opt/maven"
cp -a "$downloads/." "$root$downloads/"
git ls-files -z | xargs -0 cp -a --parents -t "$here"
for made in classes test-classes maven-status; do [ ! -d "target/$made" ] || cp -a "target/$made" "$here/target/"; done
chown -R 1000:1000 "$root$downloads" "$here"
for path in "$PWD" "$downloads"; do
    while [ "$path" != / ]; do chmod o+rx "$root$path"; path=$(dirname "$path"); done
done
say "a fresh system with a JDK and Maven"

# maven USER ARGUMENTS
maven() {
    local user=$1 home=/root
    shift
    [ "$user" = 0 ] || home=/home/admin
    inside setpriv --reuid "$user" --regid "$user" --clear-groups env -i HOME=$home LANG=C.UTF-8 \
        JAVA_HOME=/usr/lib/jvm/jdk-25 PATH=/opt/maven/bin:/usr/lib/jvm/jdk-25/bin:/usr/bin:/bin \
        sh -c 'cd "$0" && exec mvn -o -B "$@"' "$PWD" "-Dmaven.repo.local=$downloads" "$@" > "$work/maven.log" 2>&1 \
        || { grep -E 'ERROR|Tests run:.*Fail' "$work/maven.log" | tail -60; fail "mvn $*"; }
}
for user in 1000 0; do
    rm -rf "$here/target/tour"
    maven $user compile exec:exec
    grep -E 'No pictures|^verdict' "$work/maven.log"
    [ -s "$here/target/tour/cells.json" ] || fail "the practice reload left no cells.json"
    say "mvn compile exec:exec, user $user"
done
maven 1000 test
sed -n '/^Skipped tests/,/^\[INFO\]/p' "$work/maven.log" | grep . || fail "nothing says what was skipped"
say "mvn test, user 1000: $(grep 'Tests run' "$work/maven.log" | tail -1)"
maven 0 test '-Dtest=dev/reseat/app/**/*Test,dev/reseat/cli/*Test,dev/reseat/profile/**/*Test'
say "mvn test, user 0: $(grep 'Tests run' "$work/maven.log" | tail -1)"
