package dev.reseat.cli;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathOptionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "status --data ",
                "history --data=",
                "history abc --report ",
                "reload --due --report ",
                "back abc --data ",
                "register "
            })
    void anEmptyPathIsAUsageError(String command, @TempDir Path folder) {
        new CommandUser(folder).run(command).ends(2).says("the path is empty");
    }
}
