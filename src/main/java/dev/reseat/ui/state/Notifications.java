package dev.reseat.ui.state;

import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Tells the user in one sentence how something ended that they asked for, such as saving a file. For the FX thread only.
public final class Notifications {
    private static final System.Logger LOG = System.getLogger(Notifications.class.getName());

    private final Threads threads;
    private final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");

    public Notifications(Threads threads) {
        this.threads = threads;
    }

    /// Shows a sentence in place of the last one.
    public void show(String sentence) {
        text.set(sentence);
    }

    public void clear() {
        text.set("");
    }

    /// Does work in the background and shows the sentence that it returns.
    ///
    /// @param failed shown if the work throws
    public void showResultOf(Supplier<String> work, String failed) {
        clear();
        threads.ask(
                () -> {
                    try {
                        return work.get();
                    } catch (RuntimeException e) {
                        LOG.log(System.Logger.Level.ERROR, failed, e);
                        return failed;
                    }
                },
                this::show);
    }

    public ReadOnlyStringProperty textProperty() {
        return text.getReadOnlyProperty();
    }
}
