package dev.reseat.ui.search;

import dev.reseat.ui.kit.Icon;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// A command of the window. Shortcuts, search and shortcut overview all read the same list, so they always agree.
///
/// @param id stable word under which it is stored among the recent commands
/// @param group heading in the shortcut overview
/// @param keys shortcuts; the first is shown; may be empty
/// @param doing the action, and whether it is available
/// @param keywords other words by which the search finds it
public record Command(
        String id,
        String group,
        Icon icon,
        String title,
        List<Shortcut> keys,
        Doing doing,
        String keywords) {
    public Command(
            String id, String group, Icon icon, String title, List<Shortcut> keys, Doing doing) {
        this(id, group, icon, title, keys, doing, "");
    }

    /// The action of a command.
    ///
    /// @param possible checked on the FX thread before the command is offered or run
    public record Doing(BooleanSupplier possible, Runnable action) {}

    public boolean possible() {
        return doing.possible().getAsBoolean();
    }

    public void run() {
        if (possible()) {
            doing.action().run();
        }
    }

    /// All shortcuts as text. Leaves out the same keys at other places of the keyboard.
    public String keyLabels() {
        return keys.stream()
                .map(Shortcut::label)
                .filter(label -> !label.endsWith("="))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /// The shortcut as text; empty if there is none.
    public String keyLabel() {
        return keys.isEmpty() ? "" : keys.getFirst().label();
    }
}
