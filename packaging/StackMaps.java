import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Converts the Java 5 class files in a folder to those of Java 6, which differ only by their stack maps. The AOT cache takes no
/// class without them, and none that refers to such a class in a lambda.
final class StackMaps {
    private static final ClassTransform JAVA_6 = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) ->
                    builder.with(element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0) : element));

    private StackMaps() {}

    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]);
        try (URLClassLoader classes = new URLClassLoader(new URL[] {folder.toUri().toURL()});
                Stream<Path> all = Files.walk(folder)) {
            ClassFile files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(classes).cached()));
            for (Path file : all.filter(path -> path.toString().endsWith(".class")).toList()) {
                ClassModel old = files.parse(file);
                if (old.majorVersion() < ClassFile.JAVA_6_VERSION) {
                    byte[] converted = files.transformClass(old, JAVA_6);
                    for (VerifyError error : files.verify(converted)) {
                        throw error;
                    }
                    Files.write(file, converted);
                }
            }
        }
    }
}
