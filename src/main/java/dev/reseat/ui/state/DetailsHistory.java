package dev.reseat.ui.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The item shown in the details, with a back and forward history. FX thread only.
public final class DetailsHistory {
    /// Limits the back history.
    private static final int LONGEST = 50;

    private final ReadOnlyObjectWrapper<Optional<DetailsTarget>> opened =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper before = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper after = new ReadOnlyBooleanWrapper();
    private final List<DetailsTarget> way = new ArrayList<>();
    private int at = -1;
    private Runnable wanted = () -> {};
    private BooleanSupplier panelFree = () -> true;

    /// Opens an item. If it is already open, focuses it.
    public void open(DetailsTarget thing) {
        if (opened.get().filter(thing::equals).isPresent()) {
            wanted.run();
            return;
        }
        cut();
        way.add(thing);
        if (way.size() > LONGEST) {
            way.removeFirst();
        }
        at = way.size() - 1;
        show();
    }

    /// Shows an item, in place of the open one if there is any. The focus stays where it is.
    public void inspect(DetailsTarget thing) {
        if (isOpen()) {
            follow(thing);
        } else {
            open(thing);
        }
    }

    /// Like [#inspect], for a click that may mean something else. It never covers a run that has to stay.
    public void offer(DetailsTarget thing) {
        if (isOpen() || panelFree.getAsBoolean()) {
            inspect(thing);
        }
    }

    public void acceptOffersWhile(BooleanSupplier free) {
        panelFree = free;
    }

    public boolean isOpen() {
        return opened.get().isPresent();
    }

    /// Replaces the open item, for example as arrow keys move through a table. Adds no entry to the history.
    public void follow(DetailsTarget thing) {
        if (opened.get().isEmpty() || opened.get().filter(thing::equals).isPresent()) {
            return;
        }
        cut();
        way.set(at, thing);
        show();
    }

    private void cut() {
        way.subList(at + 1, way.size()).clear();
    }

    public void back() {
        if (before.get()) {
            at--;
            show();
        }
    }

    public void forward() {
        if (after.get()) {
            at++;
            show();
        }
    }

    private void show() {
        before.set(at > 0);
        after.set(at < way.size() - 1);
        opened.set(Optional.of(way.get(at)));
    }

    /// Closes the details. The history stays.
    public void close() {
        opened.set(Optional.empty());
    }

    /// Closes the details and clears the history, for example when the cluster changes.
    public void forget() {
        close();
        way.clear();
        at = -1;
        before.set(false);
        after.set(false);
    }

    /// Sets the action that focuses the open item.
    public void whenWanted(Runnable action) {
        wanted = action;
    }

    public ReadOnlyObjectProperty<Optional<DetailsTarget>> openedProperty() {
        return opened.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty backProperty() {
        return before.getReadOnlyProperty();
    }

    public ReadOnlyBooleanProperty forwardProperty() {
        return after.getReadOnlyProperty();
    }
}
