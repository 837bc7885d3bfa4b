package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;

import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.PastRun;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.address.Namespace;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("pictures")
class HistoryPicturesTest {
    private static final RunId PARTIAL = PastRun.partial().plan().id();

    @TestFactory
    Stream<DynamicTest> pastRuns() {
        Supplier<SampleWindow> history = () -> SampleWindow.connected(realistic());
        return Stream.of(
                picture("past-list", history, w -> w.go(Screen.RESULTS), "Node by node"),
                small("past-list", history, w -> w.go(Screen.RESULTS), "This node (ip-10"),
                picture(
                        "past-empty",
                        () -> SampleWindow.connected(new FakePast()),
                        w -> w.go(Screen.RESULTS),
                        "No reloads yet"),
                picture(
                        "past-trouble",
                        () -> SampleWindow.connected(new FakePast().broken()),
                        w -> w.go(Screen.RESULTS),
                        "Every reload must be recorded"),
                small(
                        "past-cells",
                        w -> w.parts.past().open(PARTIAL),
                        "The cluster may have changed since."),
                picture("past-events", w -> part(w, "events"), "bao-0: auth/corp/ runs v0.9.1"),
                picture(
                        "past-requests",
                        w -> part(w, "requests"),
                        "{\"mounts\":[\"auth/corp/\"],\"scope\":\"global\"}"),
                picture(
                        "past-not-read",
                        w -> w.parts.past().open(run(1)),
                        "This reload is no longer in the history."),
                picture(
                        "past-elsewhere",
                        () -> SampleWindow.connected(new FakePast().whole(PastRun.elsewhere())),
                        w -> w.parts.past().open(PastRun.elsewhere().plan().id()),
                        "Connect to https://bao.staging.example.com:8200"),
                picture(
                        "past-rehearsal",
                        () -> SampleWindow.connected(new FakePast().whole(PastRun.rehearsal())),
                        w -> w.parts.past().open(PastRun.rehearsal().plan().id()),
                        "Rehearsal of corp-sso v0.9.2",
                        "bao-4 can’t start it"),
                picture(
                        "past-beside-a-run",
                        w -> w.begin(SampleWindow.THREE).parts.past().open(PARTIAL),
                        "Stop after this step"),
                picture(
                        "past-loading",
                        w -> w.await().parts.past().open(PARTIAL),
                        "Loading history…"));
    }

    /// Runs of each scope, with names as long as real ones.
    static FakePast realistic() {
        Journal.Where aws =
                new Journal.Where(
                        "prod-eu-west-1",
                        "https://vault.eu-west-1.platform.example.com:8200",
                        new Namespace("team-payments/eu"),
                        null);
        String path = "teams/payments/europe/cards/issuing/single-sign-on/partners/";
        String node = "This node (ip-10-42-17-203.eu-west-1.compute.internal)";
        return new FakePast()
                .whole(PastRun.partial())
                .run(0, aws, path, "verified", node, "v1.14.2+ent → v1.15.0+ent", "CHG-2026-004711")
                .run(2, aws, "acme-dns v1.5.0: 12 mounts", "accepted", "Node by node", "", "")
                .run(400, "Register acme-dns v1.5.0", "verified", "It is in the catalog.");
    }

    private static RunId run(int number) {
        return new RunId("6f1c7f0e-0000-4000-8000-%012d".formatted(number));
    }

    private static void part(SampleWindow window, String part) {
        window.parts.past().open(PARTIAL);
        window.press("#reload-part-" + part);
    }
}
