package dev.reseat.ui.mounts;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.MountSettings;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A row of the Mounts table: a mount, or a database connection below its engine.
///
/// @param connection the database connection; null for a mount
/// @param next the build of its next start, as text
/// @param stateBadge the badge of its state; null if it is in order
/// @param namespace its namespace while all are shown; otherwise empty, because then all rows have the same
public record MountRow(
        Assessed assessed,
        @Nullable DatabaseConnection connection,
        String next,
        @Nullable BadgeText stateBadge,
        String namespace,
        NodeNames names)
        implements Row {
    /// Creates the row of a database connection. Its next build comes from the catalog. It never needs a reload itself, because
    /// only its engine can be reloaded.
    MountRow with(DatabaseConnection connection, Assessment now) {
        Part<Catalog> catalog = now.snapshot().catalog();
        Optional<FailedReload> failure = now.failureOf(connection);
        String reported = connection.running();
        Mount shown =
                new Mount(
                        connection.engine(),
                        connection.plugin(),
                        "",
                        "",
                        connection.version(),
                        reported == null ? null : new PluginBuild(reported, ""),
                        "");
        String next =
                connection.next(catalog) instanceof NextStart.Row row
                        ? row.plugin().build().label()
                        : Messages.text("mounts.nothing");
        MountState state =
                connection
                        .outdated(catalog)
                        .<MountState>map(MountState.NeedsReload::new)
                        .orElse(new MountState.Unknown(""));
        return new MountRow(
                new Assessed(
                        shown,
                        new NextStart.Unknown(""),
                        state,
                        assessed.namespace(),
                        false,
                        failure.isPresent(),
                        List.of()),
                connection,
                next,
                failure.map(MountBadge::ofConnection)
                        .or(() -> MountBadge.ofConnection(connection, now.snapshot().traits()))
                        .orElse(null),
                namespace,
                names);
    }

    /// @param all true while the mounts of all namespaces are shown
    static MountRow of(Assessed assessed, boolean all, NodeNames names) {
        return new MountRow(
                assessed,
                null,
                next(assessed),
                MountBadge.of(assessed.state()).orElse(null),
                all ? assessed.namespace().label() : "",
                names);
    }

    private static String next(Assessed assessed) {
        PluginBuild running = assessed.mount().running();
        return switch (assessed.next()) {
            case NextStart.Row row -> row.plugin().build().label();
            case NextStart.NoRow _ -> Messages.text("mounts.nothing");
            // a part of the server without a catalog row: it will start its current build again
            case NextStart.Unknown _
                    when assessed.state() instanceof MountState.InOrder && running != null ->
                    running.label();
            case NextStart.Unknown _ -> Messages.text("mounts.nothing");
        };
    }

    @Override
    public List<MountPath> selects() {
        return refusal().isEmpty() ? List.of(mount().path()) : List.of();
    }

    @Override
    public DetailsTarget target() {
        return new DetailsTarget.OfMount(mount().path());
    }

    @Override
    public Optional<OtherNamespace> elsewhere() {
        return assessed.elsewhere()
                ? Optional.of(new OtherNamespace(assessed.namespace(), Optional.of(mount().path())))
                : Optional.empty();
    }

    @Override
    public String refusal() {
        if (connection != null) {
            return Messages.text("mounts.connection", mount().path());
        }
        return assessed.elsewhere() ? Messages.text("mounts.elsewhere", namespace) : "";
    }

    Mount mount() {
        return assessed.mount();
    }

    /// Returns one of the mount's settings; empty if they are unknown, as for a connection.
    <T> Optional<T> setting(Function<MountSettings, T> which) {
        return Optional.ofNullable(mount().settings()).map(which);
    }

    String path() {
        return connection == null ? mount().path().value() : connection.label();
    }

    String running() {
        PluginBuild running = mount().running();
        // connections never report a sha256
        return running == null || (connection == null && running.blank())
                ? Messages.text("mounts.nothing")
                : running.label();
    }

    String sha256() {
        PluginBuild running = mount().running();
        return running == null ? "" : running.sha256();
    }

    /// The version that the server reports as running; null if it reports none.
    @Nullable String runningVersion() {
        PluginBuild running = mount().running();
        return running == null ? null : running.version();
    }

    /// The state as a word, also if the mount is in order.
    String stateWord() {
        if (connection != null) {
            return state();
        }
        return stateBadge == null ? Messages.text("mounts.state.inOrder") : stateBadge.word();
    }

    /// The state without the nodes that it is about, for the filter.
    String stateKind() {
        return connection == null ? MountBadge.kind(assessed.state()) : state();
    }

    String state() {
        return stateBadge == null ? "" : stateBadge.word();
    }

    Optional<BadgeText> badge() {
        return Optional.ofNullable(stateBadge)
                .map(b -> new BadgeText(names.shorten(b.word()), b.tone(), b.why()));
    }

    /// The color of the next build, which warns if it differs from the running one.
    Optional<Tone> nextTone() {
        return switch (assessed.state()) {
            case MountState.NeedsReload _ -> Optional.of(Tone.ATTENTION);
            case MountState.NoCatalogRow _, MountState.FileReplaced _ -> Optional.of(Tone.DANGER);
            case MountState.InOrder _,
                    MountState.LastReloadFailed _,
                    MountState.Down _,
                    MountState.CannotSave _,
                    MountState.ConnectionCannotStart _,
                    MountState.Differs _,
                    MountState.Unanswered _,
                    MountState.Doubted _,
                    MountState.Unknown _ ->
                    Optional.empty();
        };
    }

    @Override
    public Object identity() {
        return connection == null
                ? List.of(assessed.namespace(), mount().path())
                : connection.label();
    }

    @Override
    public Object changedAs() {
        return connection == null ? assessed.key() : connection.label();
    }
}
