#!/usr/bin/env bash
# test.sh behavior|layout [MAVEN OPTION ...]: runs one part of the quick tests.
#
# behavior: the tests that a package must pass
# layout: the tests that measure pixels or text. If they pass, a file in target/layout tells release.sh.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/platform.sh

case ${1:-} in
    behavior) mvn -B test -DfailIfNoTests '-Dgroups=!layout' "${@:2}" ;;
    layout)
        rm -rf target/layout
        mvn -B test -DfailIfNoTests -Dgroups=layout "${@:2}"
        mkdir -p target/layout
        echo passed > "target/layout/layout-$platform"
        ;;
    *) echo "Name a part of the tests: behavior or layout." >&2; exit 2 ;;
esac
