#!/usr/bin/env bash
# Creates target/image: Reseat with its own Java runtime for this system, and a cache for a fast start.
# Needs Maven and a JDK 25; on Windows, Git's bash.
set -euo pipefail
cd "$(dirname "$0")/.."
. packaging/java-25.sh

# relative paths, which Git's bash needn't translate for Windows
jars=target/image-jars
image=target/image
work=target/image-work
rm -rf "$jars" "$image" "$work"
mvn -q -B -DskipTests process-classes dependency:copy-dependencies \
    -DincludeScope=runtime -DexcludeArtifactIds=annotations -DoutputDirectory="$jars" \
    org.cyclonedx:cyclonedx-maven-plugin:makeBom
. packaging/platform.sh
. packaging/epoch.sh
mkdir -p "$work"

"$JAVA_HOME/bin/jar" --create --file "$jars/reseat.jar" --main-class dev.reseat.app.Main \
    --date "$EPOCH_DATE" -C target/classes .

# jlink rejects automatic modules, so okio gets a module descriptor here
okio=$(ls "$jars"/okio-jvm-*.jar)
mkdir -p "$work/okio"
cat > "$work/okio/module-info.java" <<'OKIO'
module okio {
    requires transitive kotlin.stdlib;

    exports okio;
    exports okio.internal;
}
OKIO
"$JAVA_HOME/bin/javac" --release 21 -d "$work/okio" --module-path "$jars" \
    --patch-module okio="$okio" "$work/okio/module-info.java"
"$JAVA_HOME/bin/jar" --update --file "$okio" --date "$EPOCH_DATE" -C "$work/okio" module-info.class

# picocli's class files are too old for the AOT cache
picocli=$(ls "$jars"/picocli-[0-9]*.jar)
"$JAVA_HOME/bin/jar" --extract --file "$picocli" --dir "$work/picocli" picocli
"$JAVA_HOME/bin/java" packaging/StackMaps.java "$work/picocli"
"$JAVA_HOME/bin/jar" --update --file "$picocli" --date "$EPOCH_DATE" -C "$work/picocli" .

grep -v '^#' packaging/jlink.args > "$work/jlink.args"
# reads the certificate authorities that Windows trusts
[ $system != windows ] || echo '--add-modules jdk.crypto.mscapi' >> "$work/jlink.args"
echo "\"--add-options=$(grep -v '^#' packaging/java.args | paste -s -d ' ' -)\"" >> "$work/jlink.args"
"$JAVA_HOME/bin/jlink" @"$work/jlink.args" --module-path "$jars" --output "$image"

# native libraries of SQLite, JNA and JavaFX for this system only
native=$image/lib
case $platform in
    linux-x86_64) sqlite=Linux/x86_64/libsqlitejdbc.so jna=linux-x86-64/libjnidispatch.so ;;
    linux-aarch64) sqlite=Linux/aarch64/libsqlitejdbc.so jna=linux-aarch64/libjnidispatch.so ;;
    macos-x86_64) sqlite=Mac/x86_64/libsqlitejdbc.dylib jna=darwin-x86-64/libjnidispatch.jnilib ;;
    macos-arm64) sqlite=Mac/aarch64/libsqlitejdbc.dylib jna=darwin-aarch64/libjnidispatch.jnilib ;;
    windows-x86_64) sqlite=Windows/x86_64/sqlitejdbc.dll jna=win32-x86-64/jnidispatch.dll native=$image/bin ;;
    *) echo "No SQLite library is known for this system." >&2; exit 1 ;;
esac
"$JAVA_HOME/bin/jar" --extract --file "$jars"/sqlite-jdbc-*.jar --dir "$work" "org/sqlite/native/$sqlite"
"$JAVA_HOME/bin/jar" --extract --file "$jars"/jna-jpms-*.jar --dir "$work" "com/sun/jna/$jna"
cp "$work/org/sqlite/native/$sqlite" "$work/com/sun/jna/$jna" "$native/"
"$JAVA_HOME/bin/jar" --extract --file "$jars"/javafx-graphics-*-*.jar --dir "$work/javafx"
find "$work/javafx" -maxdepth 1 \( -name '*.so' -o -name '*.dll' -o -name '*.dylib' \) -exec cp {} "$native/" \;

if [ $system = linux ]; then
    # debug symbols of the JVM
    command -v strip > /dev/null && find "$image/lib" -name '*.so' -exec strip --strip-unneeded {} +
    cp packaging/linux/launcher "$image/bin/reseat"
    chmod 755 "$image/bin/reseat"
    "$JAVA_HOME/bin/java" -cp "$jars/*" packaging/CommandFiles.java "$image/share"
    install -D -m 644 -t "$image/share/man/man1" packaging/linux/reseat.1
fi

# bill of materials and licenses
cp LICENSE "$image/legal/LICENSE"
cp packaging/notices/* "$image/legal/"
cp src/main/resources/dev/reseat/ui/kit/fonts/OFL.txt "$image/legal/"
cp -R target/manual "$image/manual"
"$JAVA_HOME/bin/java" --module-path "$jars" --add-modules tools.jackson.databind packaging/Bill.java \
    target/bom.json "$image/release" "$jars" "$image/legal/NOTICES.txt" > "$image/reseat.cdx.json"

packaging/train.sh "$image"
# output of --version and --help for the launcher; check-image.sh compares it with the program's
for answer in version help; do
    start "$image/bin/java" --module dev.reseat/dev.reseat.app.Main --$answer > "$image/lib/$answer.txt"
done
du -sh "$image"
