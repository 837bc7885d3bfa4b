package dev.reseat.ui.connect.model;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Saves all connections to a file, and adds those of another file. FX thread only.
public final class ConnectionTransfer {
    private final UiServices services;
    private final ReadOnlyStringWrapper result = new ReadOnlyStringWrapper("");

    public ConnectionTransfer(UiServices services) {
        this.services = services;
    }

    public void save(FileQuestion.Answer to) {
        List<SavedConnection> all = List.copyOf(services.connections().all());
        services.threads()
                .ask(
                        () -> {
                            byte[] content = services.connectionFiles().content(all);
                            String trouble =
                                    services.files().write(to.file(), content, to.confirmed());
                            return trouble.isEmpty()
                                    ? Messages.text("connect.export.done", all.size(), to.file())
                                    : trouble;
                        },
                        result::set);
    }

    public void add(Path file) {
        services.threads().ask(() -> read(file), said -> result.set(said.get()));
    }

    /// Returns what to do with the connections of a file, or why it has none.
    private Supplier<String> read(Path file) {
        Path name = file.getFileName();
        try {
            List<String> remarks = new ArrayList<>();
            List<SavedConnection> read = services.connectionFiles().read(file, remarks::add);
            return () -> add(name, read, remarks);
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            return () -> Messages.text("connect.import.failed", name, why);
        }
    }

    /// Leaves out trusted certificates and kept secrets, because each user decides on them.
    private String add(Path name, List<SavedConnection> read, List<String> remarks) {
        int added =
                services.connections()
                        .addMissing(
                                read.stream().map(c -> c.pinned("").keepingSecret(false)).toList());
        remarks.addFirst(Messages.text("connect.import.done", added, read.size() - added));
        String writable =
                read.stream()
                        .filter(c -> c.readOnly() && mayWrite(c.name(), c.address()))
                        .map(SavedConnection::name)
                        .distinct()
                        .collect(Collectors.joining(", "));
        if (!writable.isEmpty()) {
            remarks.add(Messages.text("connect.import.writable", name, writable));
        }
        return String.join(" ", remarks);
    }

    private boolean mayWrite(String name, String address) {
        return services.connections()
                .named(name)
                .filter(here -> !here.readOnly() && here.address().equals(address))
                .isPresent();
    }

    public void clear() {
        result.set("");
    }

    /// The result of the last import or export, as a sentence; empty for none.
    public ReadOnlyStringProperty resultProperty() {
        return result.getReadOnlyProperty();
    }
}
