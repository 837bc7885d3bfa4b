#!/usr/bin/env bash
# release.sh FOLDER: writes checksums and notes for the packages that the workflow's jobs have left in the folder. If GitHub builds
# a tag, it drafts the release. The notes name each platform whose packages are missing, or whose layout tests didn't pass.
set -euo pipefail
changelog=$(cd "$(dirname "$0")/.." && pwd)/src/docs/CHANGELOG.md
if ! compgen -G "$1/reseat*" > /dev/null; then
    echo "No platform has delivered a package." >&2
    exit 1
fi
cd "$1"
sha256sum reseat* > SHA256SUMS

awk '/^## / { part++ } part == 1' "$changelog" > notes.md
warn() {
    echo "::warning::$1"
    printf '\n**%s**\n' "$1" >> notes.md
}
# the runners of .github/workflows/packages.yml; ci.yml runs the tests on Linux
for platform in linux-x86_64 macos-arm64 macos-x86_64 windows-x86_64; do
    if ! compgen -G "reseat-*-$platform.cdx.json" > /dev/null; then
        warn "The packages for $platform are missing, because their build or a check failed."
    elif [ $platform != linux-x86_64 ] && [ ! -e layout-$platform ]; then
        warn "The layout tests didn't pass on $platform. Some texts may be cut or out of sight there."
    fi
done
cat SHA256SUMS notes.md

if [ "${GITHUB_REF_TYPE:-}" = tag ]; then
    gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Reseat ${GITHUB_REF_NAME#v}" --notes-file notes.md \
        reseat* SHA256SUMS
fi
