#!/usr/bin/env bash
# train.sh IMAGE: creates the image's AOT cache (lib/reseat.aot) from the practice tour. If Linux has Xvfb, the tour follows a usual
# start on a virtual display, so that the cache also has the classes of that start and of a real window.
# The commands get a cache of their own (lib/commands.aot), from the practice cluster and from TrainingServer.java.
# The cache contains loaded and linked classes, but no method profiles, because the JIT would compile the whole tour at each start.
set -euo pipefail
image=$1
packaging=$(dirname "$0")
. "$packaging/java-25.sh"
# shellcheck source=packaging/platform.sh
. "$packaging/platform.sh"
java=$image/bin/java
walk=$(mktemp -d)
trap 'kill ${xvfb:-} ${server:-} 2> /dev/null || true; wait; rm -rf "$walk" || true' EXIT
screen=()
toolkit=()
if [ $system = linux ] && command -v Xvfb > /dev/null; then
    Xvfb -displayfd 3 -screen 0 1400x900x24 -nolisten tcp 3> "$walk/display" > /dev/null 2>&1 &
    xvfb=$!
    until [ -s "$walk/display" ]; do
        kill -0 $xvfb || { echo "Xvfb does not start" >&2; exit 1; }
        sleep 0.1
    done
    screen=(DISPLAY=":$(cat "$walk/display")")
    toolkit=(-Dglass.platform=gtk -Dreseat.train=true)
fi
# saved connections, as in a usual start; nothing answers there
mkdir -p "$walk/data"
echo '[{"name": "a", "address": "https://127.0.0.1:9", "note": "b"}, {"name": "c", "address": "https://127.0.0.1:9", "environment": "PRODUCTION"}]' \
    > "$walk/data/connections.json"
# a clean environment, so that no options, display or token end up in the cache; Windows needs some of its folders
kept=(PATH="$PATH" HOME="$walk" LANG=C.UTF-8)
for name in SYSTEMROOT TEMP TMP USERPROFILE; do [ -z "${!name:-}" ] || kept+=("$name=${!name}"); done
if ! env -i "${kept[@]}" ${screen[@]+"${screen[@]}"} \
    "$java" -XX:AOTCacheOutput="$image/lib/reseat.aot" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -Xlog:aot=off -Xlog:cds=off \
    ${toolkit[@]+"${toolkit[@]}"} --module dev.reseat/dev.reseat.app.Main --tour "$walk/tour" --data "$walk/data" > "$walk/out" 2>&1; then
    cat "$walk/out"
    exit 1
fi
grep -a '^verdict' "$walk/out"

# a server with TLS; its keys end with this script
keytool() { "$JAVA_HOME/bin/keytool" "$@" -keystore "$walk/key.p12" -storepass training >> "$walk/out" 2>&1 || { cat "$walk/out"; exit 1; }; }
keytool -genkeypair -alias ca -dname CN=ca -keyalg RSA -keysize 2048 -ext bc:c
keytool -genkeypair -alias server -dname CN=server -keyalg EC -groupname secp256r1 -ext san=ip:127.0.0.1 -signer ca
keytool -exportcert -alias ca -rfc -file "$walk/ca.pem"
keytool -delete -alias ca
"$JAVA_HOME/bin/java" -Djavax.net.ssl.keyStore="$walk/key.p12" -Djavax.net.ssl.keyStorePassword=training \
    "$packaging/TrainingServer.java" > "$walk/port" &
server=$!
until [ -s "$walk/port" ]; do
    kill -0 $server || { echo "TrainingServer does not start" >&2; exit 1; }
    sleep 0.1
done
address=https://127.0.0.1:$(cat "$walk/port")

# the first command fails after it has read the system's authorities; the exit code is that of the last
data=(--data "$walk/data")
if ! env -i "${kept[@]}" RESEAT_SECRET=none VAULT_ADDR="$address" VAULT_TOKEN=none VAULT_CACERT="$walk/ca.pem" \
    "$java" -XX:AOTCacheOutput="$image/lib/commands.aot" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining -Xlog:aot=off -Xlog:cds=off \
    -Dreseat.train=true -Dreseat.noDefaults=true --module dev.reseat/dev.reseat.app.Main status --connection a "${data[@]}" + status "${data[@]}" \
    + reload --due --practice --yes "${data[@]}" + history "${data[@]}" \
    + status --practice --json "${data[@]}" + status --practice "${data[@]}" >> "$walk/out" 2>&1; then
    cat "$walk/out"
    exit 1
fi
grep -aqF " at $address" "$walk/out" || { cat "$walk/out"; echo "no command has read the server with TLS" >&2; exit 1; }
for cache in reseat commands; do
    rm -f "$image/lib/$cache.aot.config"
    [ -s "$image/lib/$cache.aot" ] || { cat "$walk/out"; echo "$cache.aot was not written" >&2; exit 1; }
done
