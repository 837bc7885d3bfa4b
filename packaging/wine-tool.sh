#!/usr/bin/env bash
# Stands in for the tools of a Windows runner. check-windows.sh copies this file under each tool's name.
set -o pipefail
jdk=/opt/java/Library/lib/jvm

# Java fails to write to a file that Wine has inherited, so both outputs go through pipes. Its warnings are about Wine.
windows() { { JAVA_HOME=Z:$jdk wine "$@" 2>&1 >&3 3>&- | sed '/VM warning: Attempt to/d' >&2; } 3>&1 | cat; }

case ${0##*/} in
    uname) if [ "$1" = -m ]; then echo x86_64; else echo MINGW64_NT-10.0; fi ;;
    emulator) windows "${1%.exe}.exe" "${@:2}" ;;
    mvn)
        maven=$JAVA_HOME/maven
        windows $jdk/bin/java.exe -XX:TieredStopAtLevel=1 -cp "Z:$(echo "$maven"/boot/plexus-classworlds*.jar)" \
            -Dclassworlds.conf="Z:$maven/bin/m2.conf" -Dmaven.home="Z:$maven" -Dmaven.multiModuleProjectDirectory="Z:$PWD" \
            org.codehaus.plexus.classworlds.launcher.Launcher -Dmaven.repo.local="Z:$HOME/.m2/repository" "$@"
        ;;
    *) windows "$jdk/bin/${0##*/}.exe" "$@" ;;
esac
