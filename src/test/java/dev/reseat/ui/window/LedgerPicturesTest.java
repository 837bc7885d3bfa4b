package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.Example;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// A plain reload, and what can follow it, on nodes with long names.
@Tag("pictures")
class LedgerPicturesTest {
    @TestFactory
    Stream<DynamicTest> ledger() {
        Supplier<SampleWindow> bao = () -> LedgerSample.window(Example.BAO_2_7);
        Supplier<SampleWindow> vault = () -> LedgerSample.window(Example.VAULT_1_20);
        return Stream.of(
                picture(
                        "ledger-move",
                        vault,
                        LedgerSample::planMove,
                        "ip-10-42-33-118, ip-10-42-49-76"),
                picture(
                        "ledger-responds",
                        bao,
                        LedgerSample::reload,
                        "5 mounts respond on 3 nodes"),
                small("ledger-responds", bao, LedgerSample::reload, "logs could verify a restart"),
                picture(
                        "ledger-results",
                        bao,
                        w -> LedgerSample.reload(w.go(Screen.RESULTS)),
                        "ip-10-42-49-76"),
                picture(
                        "ledger-down-later",
                        bao,
                        w -> {
                            LedgerSample.reload(w);
                            LedgerSample.downLater(w, 2);
                        },
                        "the verdict was"));
    }
}
