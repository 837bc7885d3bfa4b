package dev.reseat.ui.reload.version;

import dev.reseat.release.Program;
import dev.reseat.release.Release;
import dev.reseat.release.ReleaseException;
import dev.reseat.release.SavedProgram;
import dev.reseat.ui.state.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The files that the user gave for a new version. Reads them and saves their program in the background.
final class ReleaseModel {
    private final Threads threads;
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.None());

    /// Counts the user's actions, so that only the result of the newest is shown.
    private int actions;

    sealed interface State {
        record None() implements State {}

        record Reading(List<Path> files) implements State {}

        record Refused(String why) implements State {}

        /// The user has to choose a program.
        ///
        /// @param why empty if the user asked to choose
        record Undecided(Release release, String why) implements State {}

        record Taken(Release release, Program program, Saving saving) implements State {}
    }

    sealed interface Saving {
        record NotYet() implements Saving {}

        record Running() implements Saving {}

        record Done(SavedProgram saved) implements Saving {}

        record Failed(String why) implements Saving {}
    }

    ReleaseModel(Threads threads) {
        this.threads = threads;
    }

    void read(List<Path> files, String plugin) {
        Optional<Release> before =
                switch (state.get()) {
                    case State.Taken taken -> Optional.of(taken.release());
                    case State.Undecided undecided -> Optional.of(undecided.release());
                    case State.None _, State.Reading _, State.Refused _ -> Optional.empty();
                };
        work(
                new State.Reading(files),
                () -> {
                    try {
                        return decide(
                                before.isPresent() ? before.get().then(files) : Release.read(files),
                                plugin);
                    } catch (ReleaseException e) {
                        return new State.Refused(e.why());
                    }
                });
    }

    private static State decide(Release release, String plugin) {
        try {
            return new State.Taken(release, release.programOf(plugin), new Saving.NotYet());
        } catch (ReleaseException e) {
            return new State.Undecided(release, e.why());
        }
    }

    void use(Release release, Program program) {
        show(new State.Taken(release, program, new Saving.NotYet()));
    }

    void chooseAgain(Release release) {
        show(new State.Undecided(release, ""));
    }

    void save(Path file, boolean mayReplace) {
        if (state.get() instanceof State.Taken(var release, var program, _)) {
            work(
                    new State.Taken(release, program, new Saving.Running()),
                    () -> {
                        try {
                            SavedProgram saved = program.save(file, mayReplace);
                            return new State.Taken(release, program, new Saving.Done(saved));
                        } catch (ReleaseException e) {
                            return new State.Taken(release, program, new Saving.Failed(e.why()));
                        }
                    });
        }
    }

    void clear() {
        show(new State.None());
    }

    private void show(State next) {
        actions++;
        state.set(next);
    }

    private void work(State meanwhile, Supplier<State> result) {
        show(meanwhile);
        int action = actions;
        threads.ask(
                result,
                next -> {
                    if (action == actions) {
                        state.set(next);
                    }
                });
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }
}
