import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Tells the user that Maven is about to compile, because `mvn -q` is silent meanwhile. Run it in the project's top folder.
final class Compiling {
    public static void main(String[] args) throws IOException {
        // 0 if it doesn't exist
        long compiled = Path.of("target/classes/module-info.class").toFile().lastModified();
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            if (sources.anyMatch(source -> source.toFile().lastModified() > compiled)) {
                // standard output belongs to Reseat's commands
                System.err.println("Compiling Reseat. This takes about half a minute, and longer while Maven still has to download.");
            }
        }
    }
}
