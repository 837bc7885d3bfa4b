package dev.reseat.ui.window;

import dev.reseat.fakes.Example;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The banner of an unfinished move, and the details to which it leads.
@Tag("pictures")
class UnfinishedMovePicturesTest {

    private static final String SENTENCE = "The move to ledger v1.1.0 isn’t finished for 4 mounts.";

    private static SampleWindow ledger() {
        return LedgerSample.window(Example.BAO_2_7);
    }

    private static void open(SampleWindow window, Cause cause) {
        UnfinishedMoveTest.stopAfterTheCanary(window, cause);
        window.press("#window-unfinished-open");
    }

    @TestFactory
    Stream<DynamicTest> pictures() {
        return Stream.of(
                Gallery.picture(
                        "unfinished-move",
                        UnfinishedMovePicturesTest::ledger,
                        w -> open(w, Cause.CRASH),
                        SENTENCE),
                Gallery.small(
                        "unfinished-move",
                        UnfinishedMovePicturesTest::ledger,
                        w -> open(w, Cause.PERSON),
                        SENTENCE));
    }
}
