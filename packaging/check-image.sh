#!/usr/bin/env bash
# check-image.sh FOLDER: fails if an image contains tests, jlink's tools, libraries of other systems, paths of the build machine
# or tokens, or if it needs a processor as new as this one.
set -euo pipefail
image=$(cd "$1" && pwd)
cd "$(dirname "$0")/.."
. packaging/java-25.sh
. packaging/platform.sh
# the tools of macOS stop at bytes that are no UTF-8
grep() { LC_ALL=C command grep "$@"; }
bad=0
found() { if [ -n "$2" ]; then printf '%s:\n%s\n' "$1" "$(sed -n 1,5p <<< "$2")" >&2; bad=1; fi; }

listed=$("$JAVA_HOME/bin/jimage" list "$image/lib/modules" | tr -d '\r')
found "test classes or libraries" "$(grep -E 'junit|testfx|archunit|mockwebserver|unboundid|dev/reseat/.*Test\.class' <<< "$listed" || true)"
found "native libraries inside the modules" "$(grep -E '\.(so|dll|dylib|jnilib)$' <<< "$listed" || true)"
found "sources" "$(grep -E '\.(java|kt)$' <<< "$listed" || true)"
found "files of a JDK, or sources" \
    "$(find "$image" -name '*.jmod' -o -name '*.jar' -o -name '*.java' -o -name '*.class')"
found "tools of a JDK" "$(find "$image/bin" -type f ! -name '*.dll' | grep -vE '/(javaw?(\.exe)?|reseat|.*\.jsa)$' || true)"
case $system in
    linux) others='*.dll *.exe *.dylib' ;;
    macos) others='*.dll *.exe *.so' ;;
    windows) others='*.so *.dylib' ;;
esac
if [ $system = windows ]; then
    grep -q jdk.crypto.mscapi "$image/release" || found "a runtime" "without the authorities that Windows trusts"
fi
for other in $others; do found "other systems' files" "$(find "$image" -name "$other")"; done

[ -e "$image/manual/guide.html" ] || found "the manual" "is missing"

# the project's folder alone can be part of a class name, as /reseat and /app are
for path in "$PWD"/{target,src/main,packaging} "$JAVA_HOME" "$HOME/.m2" "$HOME/.cache" "${TMPDIR:-/tmp}/tmp."; do
    found "the path $path of this machine" "$(grep -rlaF -- "$path" "$image" || true)"
done
found "what looks like a token" "$(grep -rlaE '\b(hvs|hvb|s)\.[A-Za-z0-9]{24,}\b' "$image" || true)"
for variable in BAO_TOKEN VAULT_TOKEN; do
    token=${!variable:-}
    # every image has short words, such as a dev server's token "root"
    if [ ${#token} -ge 16 ]; then found "the value of $variable" "$(grep -rlaF -- "$token" "$image" || true)"; fi
done
. packaging/isolate.sh

found "core dumps, which would hold the token" "$(start "$image/bin/java" -XX:+PrintFlagsFinal -version 2> /dev/null \
    | grep 'CreateCoredumpOnCrash *= true' || true)"

# Nehalem has no AVX, like the processors of many virtual machines
if [ "$platform" = linux-x86_64 ]; then
    if command -v qemu-x86_64 > /dev/null; then
        said=$(ulimit -c 0 && qemu-x86_64 -cpu Nehalem "$image/bin/java" -XX:AOTCache="$image/lib/reseat.aot" \
            -XX:ErrorFile=target/old-processor.log --module dev.reseat/dev.reseat.app.Main --version 2>&1) \
            || found "machine code that an older processor lacks" "${said:-it crashed}"
    else
        echo "NOT CHECKED: the start on an older processor needs qemu-user." >&2
        [ "${RESEAT_CI:-}" != true ] || bad=1
    fi
fi

for answer in version help; do
    found "--$answer written down differs from the program's" "$(unset JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS
        start "$image/bin/java" --module dev.reseat/dev.reseat.app.Main --$answer | diff - "$image/lib/$answer.txt" 2>&1 || true)"
done

if [ $system = linux ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    # the launcher switches off the logs that come before its own options
    said=$(_JAVA_OPTIONS="-Xlog:class+load:file=$work/classes" "$image/bin/reseat" status --practice --json --data "$work" 2> /dev/null || true)
    [[ $said == '{'*'"reseat-status/1"'*'}' ]] || found "reseat status --json" "printed no document, or more: $said"
    found "JavaFX in a command" "$(grep -E ' (com\.sun\.)?javafx\.' "$work/classes" || true)"
    for class in dev.reseat.cli.StatusCommand picocli.CommandLine sun.security.ssl.Finished okhttp3.internal.http2.Http2Reader; do
        grep -qF " $class source: shared" "$work/classes" || found "reseat status" "doesn't get $class from its start cache"
    done
    # options that CI images set for other programs; -Dreseat.log shows that the rest still arrives
    for options in -XX:+UseG1GC -Xshare:auto -Xmx64m -verbose:gc '-Xlog:gc -XX:MaxPermSize=1g -XX:+PrintCommandLineFlags'; do
        for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
            rm -rf "$work/options"
            said=$(env "$variable=$options -Dreseat.log=DEBUG" "$image/bin/reseat" status --practice --json --data "$work/options" 2> /dev/null) \
                && [[ $said == '{'*'"reseat-status/1"'*'}' ]] && grep -q ' DEBUG ' "$work/options/reseat.log" \
                || found "reseat status --json with $variable=$options" "${said:-it printed nothing}"
        done
    done
    # Java doesn't wait at its exit, so a command must have written everything. This pipe is full until after the verdict.
    said=$({
        head -c 65536 /dev/zero
        "$image/bin/reseat" reload --due --practice --yes --json --data "$work" 2> "$work/lines"
    } | {
        for _ in {1..120}; do
            sleep 1
            if grep -qsE '^Run [0-9a-f]+: ' "$work/lines"; then break; fi
        done
        sleep 1
        tr -d '\0'
    } || true)
    [[ $said == '{'*'"reseat-run/1"'*$'\n}' ]] || found "reseat reload --json" "lost output in a slow pipe: $(tail -3 "$work/lines")"
    # history would name an interrupted run if the verdict were missing
    said=$("$image/bin/reseat" history --data "$work" 2>&1 || true)
    [[ $said == *' verified '* && $said != *interrupted* ]] || found "reseat reload" "lost the end of its history: $said"
    # shellcheck disable=SC2016 # the inner shell expands these
    offered=$(bash -c '. "$0"; COMP_WORDS=(reseat reload --scope gl) COMP_CWORD=3 COMP_LINE="reseat reload --scope gl"
        _complete_reseat; echo "${COMPREPLY[*]}"' "$image/share/bash-completion/completions/reseat" 2> /dev/null)
    [ "$offered" = global ] || found "completion for bash" "offers '$offered' for --scope gl"
    if command -v zsh > /dev/null; then found "completion for zsh" "$(zsh -n "$image/share/zsh/site-functions/_reseat" 2>&1)"; fi
    for name in status reload register back history; do
        grep -q 'EXAMPLES' "$image/share/man/man1/reseat-$name.1" || found "the man page of $name" "is missing"
    done
fi
exit $bad
