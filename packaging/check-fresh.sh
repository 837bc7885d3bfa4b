#!/usr/bin/env bash
# Runs the README's first commands in a system that has only a JDK 25 and Maven, as an ordinary user and as root.
#
# The user works as an administrator may: in German, outside UTC, in a folder with a blank and umlauts, and with a server, a token and
# a proxy set. A listener stands for that server and proxy, and must get no connection.
#
# Copies the compiled classes, because compiling needs no other tools. Root runs only the tests of three
# packages, to save time. Uses this machine's Maven and its downloads.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/system.sh
began=$SECONDS
say() { printf '%4d s  %s\n' $((SECONDS - began)) "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
work=$(mktemp -d)
trap 'kill ${listener:-} 2> /dev/null || true; rm -rf --one-file-system "$work"' EXIT
root=$work/root
fresh_system "$root"
DEBIAN_FRONTEND=noninteractive inside apt-get install -y -qq --no-install-recommends locales > "$work/apt.log" 2>&1 \
    || { tail -20 "$work/apt.log"; fail "apt did not install locales"; }
inside localedef -i de_DE -f UTF-8 de_DE.UTF-8

clone="/home/admin/Meine Entwürfe/reseat"
here=$root$clone
downloads=$HOME/.m2/repository
mkdir -p "$root/usr/lib/jvm" "$root$downloads" "$here/target"
cp -rL "$JAVA_HOME" "$root/usr/lib/jvm/jdk-25"
cp -rL "$(mvn -v | sed -n 's/^.*Maven home: //p')" "$root/opt/maven"
cp -a "$downloads/." "$root$downloads/"
git ls-files -z | xargs -0 cp -a --parents -t "$here"
for made in classes test-classes maven-status; do [ ! -d "target/$made" ] || cp -a "target/$made" "$here/target/"; done
# with the old paths in its lists, Maven would compile again
find "$here/target" -type f -path '*/maven-status/*' | while IFS= read -r list; do
    text=$(< "$list")
    text=${text//"$PWD/src/"/"$clone/src/"}
    printf '%s\n' "${text//"$PWD/target/"/"$clone/target/"}" > "$list"
done

"$JAVA_HOME/bin/java" packaging/Listener.java > "$work/listener" &
listener=$!
until [ -s "$work/listener" ]; do
    kill -0 $listener || fail "the listener does not start"
    sleep 0.1
done
server=$(head -1 "$work/listener")
personal=(HOME=/home/admin LANG=de_DE.UTF-8 TZ=America/Los_Angeles CI=true RESEAT_SECRET=personal
    {VAULT,BAO}_{TOKEN,NAMESPACE}"=personal" {VAULT_ADDR,BAO_ADDR,HTTP_PROXY,HTTPS_PROXY}"=$server")
echo personal > "$root/home/admin/.vault-token"
mkdir "$root/etc/reseat"
printf '%s\n' "address=$server" "proxy=$server" > "$root/etc/reseat/defaults.properties"

chown -R 1000:1000 "$root$downloads" "$root/home/admin"
path=$downloads
while [ "$path" != / ]; do chmod o+rx "$root$path"; path=$(dirname "$path"); done
say "a fresh system with a JDK and Maven"

# maven USER ARGUMENTS
maven() {
    local user=$1 variables=(HOME=/root LANG=C.UTF-8)
    shift
    [ "$user" = 0 ] || variables=("${personal[@]}")
    inside setpriv --reuid "$user" --regid "$user" --clear-groups env -i "${variables[@]}" \
        JAVA_HOME=/usr/lib/jvm/jdk-25 PATH=/opt/maven/bin:/usr/lib/jvm/jdk-25/bin:/usr/bin:/bin \
        sh -c 'cd "$0" && exec mvn -o -B "$@"' "$clone" "-Dmaven.repo.local=$downloads" "$@" > "$work/maven.log" 2>&1 \
        || { grep -E 'ERROR|Tests run:.*Fail' "$work/maven.log" | tail -60; fail "mvn $*"; }
    kill -0 $listener || fail "the listener has ended"
    if tail -n +2 "$work/listener" | grep .; then fail "mvn $* has called the user's server or proxy"; fi
}
maven 1000 compile exec:exec
grep -E 'No pictures|^verdict' "$work/maven.log"
[ -s "$here/target/tour/cells.json" ] || fail "the practice reload left no cells.json"
say "mvn compile exec:exec, user 1000"
maven 1000 test
sed -n '/^Skipped tests/,/^\[INFO\]/p' "$work/maven.log" | grep . || fail "nothing says what was skipped"
say "mvn test, user 1000: $(grep 'Tests run' "$work/maven.log" | tail -1)"
maven 0 test '-Dtest=dev/reseat/app/**/*Test,dev/reseat/cli/*Test,dev/reseat/profile/**/*Test'
say "mvn test, user 0: $(grep 'Tests run' "$work/maven.log" | tail -1)"
say "the listener got no connection"
