package dev.reseat.ui.window;

import dev.reseat.session.DueReloads;
import dev.reseat.session.Scope;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.namespaces.AllNamespacesModel;
import dev.reseat.ui.search.Command;
import dev.reseat.ui.search.Command.Doing;
import dev.reseat.ui.search.Shortcut;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// All commands of the window with their shortcuts. Key bindings, search and shortcut overview read this list.
final class Commands {
    private final WindowModel model;
    private final Supplier<Workspace> workspace;
    private final Runnable manual;
    private final List<Command> commands = new ArrayList<>();
    private String group = "";

    private Commands(WindowModel model, Supplier<Workspace> workspace, Runnable manual) {
        this.model = model;
        this.workspace = workspace;
        this.manual = manual;
    }

    /// Lists the commands in the order of the shortcut overview.
    ///
    /// @param workspace used only by commands that need a connection
    /// @param manual opens the manual
    static List<Command> of(WindowModel model, Supplier<Workspace> workspace, Runnable manual) {
        Commands list = new Commands(model, workspace, manual);
        list.going();
        list.finding();
        list.picture();
        list.reloading();
        list.appearance();
        list.connection();
        return List.copyOf(list.commands);
    }

    /// @param title message key, which also identifies the command
    /// Uses the message key as the ID. Recent commands are stored by it, so the key must stay.
    private void add(String title, Icon icon, Doing doing, String... keys) {
        add(title, icon, Messages.text(title), doing, keys);
    }

    private void add(String id, Icon icon, String title, Doing doing, String... keys) {
        List<Shortcut> shortcuts = Stream.of(keys).map(Shortcut::new).toList();
        commands.add(new Command(id, group, icon, title, shortcuts, doing));
    }

    private static Doing always(Runnable action) {
        return new Doing(() -> true, action);
    }

    private Doing connected(Runnable action) {
        return connected(() -> true, action);
    }

    private Doing connected(BooleanSupplier also, Runnable action) {
        return new Doing(
                () -> model.connectionProperty().get().isPresent() && also.getAsBoolean(), action);
    }

    private Doing inside(Consumer<Workspace> action) {
        return inside(() -> true, action);
    }

    private Doing inside(BooleanSupplier also, Consumer<Workspace> action) {
        return connected(also, () -> action.accept(workspace.get()));
    }

    private void going() {
        group = Messages.text("commands.go");
        int number = 1;
        for (Screen place : Screen.values()) {
            String title = Messages.text("palette.go", place.label());
            Doing go = connected(() -> model.go(place));
            List<Shortcut> keys = List.of(new Shortcut("Alt+" + number));
            String keywords = place == Screen.PLUGINS ? Messages.text("plugins.keywords") : "";
            commands.add(
                    new Command(
                            "go." + place.id(), group, place.icon(), title, keys, go, keywords));
            number++;
        }
        Doing all = connected(() -> choose(model::toggleAllNamespaces));
        add("commands.namespaces.all", Icon.NAMESPACES, all, "Alt+" + number);
    }

    /// Lets the user choose namespaces, or says that the server has no others.
    private void choose(Runnable namespaces) {
        if (model.navigation().namespaces().offered()) {
            namespaces.run();
        } else {
            String only = Messages.text("shell.namespace.only", Namespace.ROOT.label());
            model.services().notifications().show(only);
        }
    }

    private void finding() {
        group = Messages.text("commands.find");
        add("commands.search", Icon.SEARCH, inside(w -> w.popovers().search.open()), "Shortcut+K");
        add("commands.filter", Icon.SEARCH, inside(w -> w.page().focusFilter()), "/");
        Doing namespaces =
                connected(() -> choose(() -> workspace.get().popovers().namespaces.open()));
        add("commands.namespaces", Icon.NAMESPACES, namespaces, "Shortcut+N");
        add("commands.runs", Icon.HISTORY, inside(Workspace::showRecentRuns), "Shortcut+Y");
        Doing next = inside(w -> w.screens().nextProblem(1));
        add("commands.problem.next", Icon.WARNING, next, "F8");
        Doing previous = inside(w -> w.screens().nextProblem(-1));
        add("commands.problem.previous", Icon.WARNING, previous, "Shift+F8");
        add("commands.keys", Icon.INFO, always(this::help), "F1", "?");
        add("commands.manual", Icon.INFO, always(manual));
    }

    /// Shows the shortcuts, or the manual where none of them works yet.
    private void help() {
        if (model.connectionProperty().get().isPresent()) {
            workspace.get().popovers().shortcuts.open();
        } else {
            manual.run();
        }
    }

    private void picture() {
        group = Messages.text("commands.picture");
        add("shell.refresh", Icon.RELOAD, connected(model::refresh), "F5");
        AllNamespacesModel all = model.navigation().all();
        Doing cancel = connected(all::running, all::cancel);
        add("commands.namespaces.cancel", Icon.CLOSE, cancel, "Shift+F5");
        add("commands.live", Icon.RELOAD, connected(model.live()::togglePause), "F9");
        Doing changes = inside(w -> w.popovers().changes.open());
        add("commands.changes", Icon.HISTORY, changes, "F7");
        Doing dismiss = connected(this::hasChanges, model.changes()::dismiss);
        add("commands.changes.seen", Icon.CHECK, dismiss);
    }

    private boolean hasChanges() {
        return !model.changes().summaryProperty().getValue().isEmpty();
    }

    private void reloading() {
        group = Messages.text("commands.reload");
        Doing reload = inside(Workspace::focusReload);
        add("commands.reload.button", Icon.RELOAD, reload, "Shortcut+R", "F6");
        add("shell.panel", Icon.PANEL, inside(w -> w.panel().toggle()), "Shortcut+J");
        Doing due = connected(() -> !due().isEmpty(), () -> model.selection().set(due()));
        add("commands.choose.due", Icon.WARNING, due);
        BooleanSupplier any = () -> !model.selection().mounts().isEmpty();
        add("commands.table.none", Icon.CLOSE, connected(any, model.selection()::clear));
        for (Scope scope : Scope.values()) {
            String title = Messages.text("reload.scope.is", scope.label());
            add("scope." + scope.name(), Icon.NODES, title, inside(w -> set(w, scope, title)));
        }
    }

    /// Sets the scope and shows the plan, or says why the cluster doesn't have this scope.
    private void set(Workspace in, Scope scope, String title) {
        Optional<String> objection = in.reload().setScope(scope);
        if (objection.isPresent()) {
            model.services().notifications().show(objection.get());
        } else if (model.selection().mounts().isEmpty()) {
            model.services().notifications().show(Messages.text("reload.scope.next", title));
        } else {
            in.showReload();
        }
    }

    private List<MountPath> due() {
        return model.snapshots().shownProperty().get().stream()
                .flatMap(a -> DueReloads.mounts(a).stream())
                .toList();
    }

    private void appearance() {
        group = Messages.text("commands.looks");
        String[] plus = {
            "Shortcut+PLUS", "Shortcut+EQUALS", "Shortcut+Shift+EQUALS", "Shortcut+ADD"
        };
        add("commands.larger", Icon.SEARCH, always(() -> model.resizeText(10)), plus);
        Doing smaller = always(() -> model.resizeText(-10));
        add("commands.smaller", Icon.SEARCH, smaller, "Shortcut+MINUS", "Shortcut+SUBTRACT");
        Doing usual = always(() -> model.textPercentProperty().set(100));
        add("commands.usual", Icon.SEARCH, usual, "Shortcut+0");
        add("shell.theme.light", Icon.LIGHT, theme(Theme.LIGHT));
        add("shell.theme.dark", Icon.DARK, theme(Theme.DARK));
        add("shell.theme.system", Icon.SYSTEM, theme(Theme.SYSTEM));
    }

    private Doing theme(Theme theme) {
        return new Doing(
                () -> model.themeProperty().get() != theme, () -> model.themeProperty().set(theme));
    }

    private void connection() {
        group = Messages.text("commands.connection");
        NodeAddresses addresses = model.addresses();
        Doing ask = connected(addresses::postponed, addresses::askAgain);
        add("commands.addresses", Icon.NODES, ask);
        add("shell.disconnect", Icon.KEY, connected(model::disconnect), "Shortcut+L");
        Doing copy = connected(() -> model.copies().open());
        add("copy.open", Icon.NODES, copy);
        Doing another = always(() -> model.services().windows().open(Optional.empty()));
        add("shell.window.new", Icon.BOARD, another, "Shortcut+Shift+N");
    }
}
