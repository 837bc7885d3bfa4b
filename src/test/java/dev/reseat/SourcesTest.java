package dev.reseat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What holds for every file of source.
class SourcesTest {
    private static final Path MAIN = Path.of("src/main/java");

    @Test
    void everyPackageSaysWhatItIs() throws IOException {
        List<Path> silent =
                sources(
                        MAIN,
                        p ->
                                !p.endsWith("module-info.java")
                                        && !Files.exists(p.resolveSibling("package-info.java")));
        assertEquals(List.of(), silent, "no package-info.java beside these");
    }

    private static List<Path> sources(Path tree, Predicate<Path> which) throws IOException {
        assertTrue(Files.isDirectory(tree), "tests run in the project's folder");
        try (Stream<Path> files = Files.walk(tree)) {
            return files.filter(p -> p.toString().endsWith(".java")).filter(which).toList();
        }
    }
}
