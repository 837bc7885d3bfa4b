package dev.reseat.ui.kit.desktop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.kit.desktop.FileQuestion.Answer;
import dev.reseat.ui.kit.desktop.FileQuestion.Asked;
import dev.reseat.ui.kit.desktop.FileQuestion.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileQuestionTest {
    private static final Path FOLDER = Path.of("/tickets");

    private static Answer answer(String name, int selected) {
        List<Kind> kinds = List.of(new Kind("Sheet", "csv"), new Kind("Data", "json"));
        return new Asked("Save", "p.csv", kinds).answer(FOLDER.resolve(name), selected);
    }

    @Test
    void anEndingThatWasTypedSaysMoreThanTheKindAndTheProposedOneLess() {
        assertEquals(new Answer(FOLDER.resolve("p.csv"), 0, true), answer("p.csv", 0));
        assertEquals(new Answer(FOLDER.resolve("p.json"), 1, false), answer("p.csv", 1));
        assertEquals(new Answer(FOLDER.resolve("mine.JSON"), 1, true), answer("mine.JSON", 0));
    }

    @Test
    void anotherEndingStaysAndTheFileThatNobodyAgreedToReplaceIsNotReplaced() {
        assertEquals(new Answer(FOLDER.resolve("mine.csv"), 0, false), answer("mine", 0));
        assertEquals(new Answer(FOLDER.resolve("CHG-1.2.json"), 1, false), answer("CHG-1.2", 1));
    }

    @Test
    void aFileToOpenIsTakenAsItIs() {
        Path file = FOLDER.resolve("ca");
        assertEquals(new Answer(file, 0, true), new Asked("Open", "", List.of()).answer(file, 0));
    }
}
