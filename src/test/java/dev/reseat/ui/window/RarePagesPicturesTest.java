package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.session.Scope;
import dev.reseat.ui.window.fixtures.RunEnds;
import dev.reseat.ui.window.fixtures.SampleWindow;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The rarer results, and the commands that a page copies.
@Tag("pictures")
class RarePagesPicturesTest {
    @TestFactory
    Stream<DynamicTest> results() {
        return Stream.of(
                picture(
                        "rare-beside-failed-reload",
                        w -> RunEnds.down(w.begin(SampleWindow.THREE).runs),
                        RunEnds.CAUSE),
                picture("rare-move-failed", RarePages::failedMove, "keeps v0.11.0", "Retry…"),
                picture(
                        "rare-move-second-failed",
                        RarePages::secondMoveFailed,
                        "1 connection now uses",
                        "Retry…"),
                picture("rare-move-running", RarePages::moving, "moving"),
                picture(
                        "rare-registration",
                        () -> RarePages.after(RarePages::failedRegistration),
                        RarePages::openNewest,
                        "wasn’t registered"),
                picture(
                        "rare-connection-past",
                        () -> RarePages.after(RarePages::connectionDown),
                        RarePages::openNewest,
                        "was down"),
                picture(
                        "rare-pin",
                        w -> RarePages.pin(w, "v0.9.1", "v0.9.2", Pinning.KEEP),
                        "This run moved the pin"),
                picture(
                        "rare-results-closed",
                        w -> {
                            w.model.selection().set(SampleWindow.THREE);
                            w.parts.reload().setScope(Scope.GLOBAL);
                            w.parts.reload().review();
                            w.parts.reload().send("bao.eu.example.com");
                            RunEnds.verified(w.runs);
                            w.press("#reload-done");
                        },
                        "Reload of corp-sso"),
                picture(
                        "rare-cut-off",
                        w -> RarePages.cutOff(w, runs -> runs.sent(0).done(0).down(0, 3)),
                        "was cut off"));
    }

    @TestFactory
    Stream<DynamicTest> commands() {
        return Stream.of(
                picture(
                        "commands-plan",
                        RarePages::standbysNeedFile,
                        "Copy commands that send files"),
                picture(
                        "commands-step-down",
                        RarePages::cannotSave,
                        "These commands leave out oracle-db v0.11.0"),
                picture(
                        "commands-result",
                        RarePages::sharedFileFailed,
                        "Copy commands that compare v0.9.2"),
                picture(
                        "commands-copied",
                        w -> RarePages.standbysNeedFile(w).press("#reload-risks-copy"),
                        "Fill in PLUGIN_DIRECTORY"),
                small(
                        "commands-copied",
                        w -> RarePages.standbysNeedFile(w).press("#reload-risks-copy"),
                        "Close"),
                picture(
                        "commands-copied-short",
                        w -> {
                            RarePages.sharedFileFailed(w);
                            w.arrange();
                            w.press("#run-copy-check");
                        },
                        "on each node"));
    }
}
