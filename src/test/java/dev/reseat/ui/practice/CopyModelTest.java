package dev.reseat.ui.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.signin.Environment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.junit.jupiter.api.Test;

class CopyModelTest {
    private static final Path FILE = Path.of("copy.json");

    private final Threads threads = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(threads);
    private final Map<Path, String> files = new HashMap<>();
    private final ReadOnlyObjectWrapper<Optional<Connection>> connection =
            new ReadOnlyObjectWrapper<>(
                    Optional.of(
                            new FakeCluster(SampleCluster.full()).connection(Environment.STAGING)));
    private final CopyModel model =
            new CopyModel(
                    snapshots,
                    connection.getReadOnlyProperty(),
                    new FakePractice(),
                    FakeServices.of(
                            threads,
                            Clock.systemUTC(),
                            FakeServices.preferences(),
                            (file, content, mayReplace) -> {
                                if (!mayReplace && files.containsKey(file)) {
                                    return "copy.json exists already.";
                                }
                                files.put(file, new String(content, StandardCharsets.UTF_8));
                                return "";
                            }));

    @Test
    void aCopyIsSavedWithOrWithoutNamesAndNeverOverAnotherFileUnasked() {
        snapshots.publish(SampleCluster.full());
        model.open(Optional.empty());

        model.save(new FileQuestion.Answer(FILE, 0, false), true);
        assertEquals(Map.of(FILE, "bao-0,bao-1,bao-2,bao-3,bao-4"), files);
        assertEquals("Saved as copy.json.", model.savedProperty().get());

        model.save(new FileQuestion.Answer(FILE, 0, false), false);
        assertEquals("copy.json exists already.", model.savedProperty().get());
        model.save(new FileQuestion.Answer(FILE, 0, true), false);
        assertEquals(List.of(""), List.copyOf(files.values()));
    }

    @Test
    void theDialogClosesWithTheConnection() {
        model.open(Optional.empty());
        assertEquals(Optional.empty(), model.askedProperty().get(), "nothing is read yet");

        snapshots.publish(SampleCluster.full());
        model.open(Optional.empty());
        assertEquals("prod-eu", model.askedProperty().get().orElseThrow().name());

        connection.set(Optional.empty());
        assertEquals(Optional.empty(), model.askedProperty().get());
    }
}
