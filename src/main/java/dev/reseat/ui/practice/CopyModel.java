package dev.reseat.ui.practice;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.session.Connection;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.snapshot.Assessment;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Copies the shown cluster, and starts the copy in a window of its own. FX thread only.
public final class CopyModel {
    private final CurrentSnapshot snapshots;
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final Practice practice;
    private final UiServices services;
    private final ReadOnlyObjectWrapper<Optional<Asked>> asked =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper saved = new ReadOnlyStringWrapper("");

    private Supplier<Optional<ReloadPlan>> present = Optional::empty;

    /// The open dialog.
    ///
    /// @param name of the copied cluster
    /// @param plan what the user wants to practice; empty for nothing particular
    record Asked(String name, Practice.Copy copy, Optional<ReloadPlan> plan) {}

    public CopyModel(
            CurrentSnapshot snapshots,
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            Practice practice,
            UiServices services) {
        this.snapshots = snapshots;
        this.connection = connection;
        this.practice = practice;
        this.services = services;
        connection.addListener((_, _, _) -> close());
    }

    /// Sets the source of the plan that [#open()] takes along.
    public void takePlanFrom(Supplier<Optional<ReloadPlan>> source) {
        present = source;
    }

    /// Opens the dialog with the present plan, if there is one.
    public void open() {
        open(present.get());
    }

    /// Copies what the window shows, and opens the dialog. Does nothing until the cluster has been read.
    public void open(Optional<ReloadPlan> plan) {
        Optional<Assessment> shown = snapshots.shownProperty().get();
        Optional<Connection> on = connection.get();
        if (shown.isEmpty() || on.isEmpty()) {
            return;
        }
        services.threads()
                .ask(
                        () -> practice.copy(shown.get()),
                        copy -> show(on, new Asked(on.get().name(), copy, plan)));
    }

    private void show(Optional<Connection> copied, Asked dialog) {
        if (connection.get().equals(copied)) {
            saved.set("");
            asked.set(Optional.of(dialog));
        }
    }

    /// Starts the copy, with the plan if there is one.
    ///
    /// @param faults ids by node
    void start(Map<String, String> faults) {
        Optional<Asked> dialog = asked.get();
        close();
        dialog.ifPresent(a ->
                services.windows()
                        .practiceOnCopy(new PracticeStart(a.name(), a.copy(), faults, a.plan())));
    }

    void save(FileQuestion.Answer to, boolean names) {
        asked.get()
                .ifPresent(
                        a -> services.threads().ask(() -> write(a.copy(), names, to), saved::set));
    }

    private String write(Practice.Copy copy, boolean names, FileQuestion.Answer to) {
        try {
            String trouble = services.files().write(to.file(), copy.file(names), to.confirmed());
            return trouble.isEmpty() ? Messages.text("copy.saved", to.file()) : trouble;
        } catch (IOException e) {
            return Messages.text("copy.unsaved", String.valueOf(e.getMessage()));
        }
    }

    void close() {
        asked.set(Optional.empty());
    }

    Practice practice() {
        return practice;
    }

    ReadOnlyObjectProperty<Optional<Asked>> askedProperty() {
        return asked.getReadOnlyProperty();
    }

    /// Says where the copy was saved, or why not.
    ReadOnlyStringProperty savedProperty() {
        return saved.getReadOnlyProperty();
    }
}
