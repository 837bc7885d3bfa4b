#!/usr/bin/env bash
# Fails if GitHub builds a tag that isn't the version in pom.xml. On Linux, installs the missing tools.
# GitHub's runners for macOS and Windows need only maven.sh. Those for Windows have WiX 3.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/platform.sh

version=$(sed -n 's,^    <version>\(.*\)</version>,\1,p' pom.xml)
if [ "${GITHUB_REF_TYPE:-}" = tag ] && [ "$GITHUB_REF_NAME" != "v$version" ]; then
    echo "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version." >&2
    exit 1
fi

[ $system = linux ] || exit 0
install=(env "PATH=$PATH" "JAVA_HOME=${JAVA_HOME:-}" bash -euc '. .ci/tools; need_tools')
if [ "$(id -u)" = 0 ]; then "${install[@]}"; else sudo "${install[@]}"; fi
