#!/usr/bin/env bash
# maven.sh FOLDER: unpacks the Maven that builds releases into a folder of the project. Any older Maven can download it.
# On GitHub, whose runners have such an older one, it also goes on the PATH of the next steps.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=${1:?Name a folder.}
version=3.10.3

mvn -q -B dependency:copy -Dartifact=org.apache.maven:apache-maven:$version:tar.gz:bin -DoutputDirectory="$folder"
tar -xzf "$folder/apache-maven-$version-bin.tar.gz" -C "$folder" --strip-components 1
[ -z "${GITHUB_PATH:-}" ] || echo "$GITHUB_WORKSPACE/$folder/bin" >> "$GITHUB_PATH"
