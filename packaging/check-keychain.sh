#!/usr/bin/env bash
# Stores, reads and deletes a secret with the runtime in target/image. On Linux, that needs gnome-keyring and dbus.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/platform.sh

work=target/keychain
rm -rf $work
"$JAVA_HOME/bin/javac" -d $work/classes --module-path target/image-jars --patch-module dev.reseat=packaging packaging/KeychainCheck.java
check=(target/image/bin/java --patch-module "dev.reseat=$work/classes" --module dev.reseat/dev.reseat.profile.KeychainCheck)
if [ $system = linux ]; then
    # a keyring of its own, because a build machine has no desktop; the path of its socket must be short
    home=$(mktemp -d)
    trap 'rm -rf "$home"' EXIT
    HOME=$home XDG_DATA_HOME=$home XDG_RUNTIME_DIR=$home dbus-run-session -- sh -c \
        'printf check | gnome-keyring-daemon --unlock --components=secrets > /dev/null && exec "$@"' sh "${check[@]}"
else
    start "${check[@]}"
fi
