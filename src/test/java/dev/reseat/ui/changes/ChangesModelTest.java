package dev.reseat.ui.changes;

import static dev.reseat.ui.changes.ChangedSample.LATER;
import static dev.reseat.ui.changes.ChangedSample.each;
import static dev.reseat.ui.changes.ChangedSample.known;
import static dev.reseat.ui.changes.ChangedSample.node;
import static dev.reseat.ui.changes.ChangedSample.running;
import static dev.reseat.ui.changes.ChangedSample.withAuths;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.LastSeen;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangesModelTest {
    private static final MountPath CORP = MountPath.auth("corp");
    private static final ClusterSnapshot CHANGED =
            withAuths(each("auth/corp/", m -> running(m, SampleCluster.CORP_NEW)));

    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final Threads here = new Threads(Runnable::run, Runnable::run);
    private final CurrentSnapshot snapshots = new CurrentSnapshot(here);
    private final ChangesModel model = new ChangesModel(snapshots, FakeServices.of(here, clock));

    private void show(ClusterSnapshot... pictures) {
        for (ClusterSnapshot p : pictures) {
            snapshots.publish(p);
        }
    }

    private List<String> lines() {
        return model.linesProperty().getValue().stream()
                .map(l -> l.title() + ": " + l.what())
                .toList();
    }

    private String summary() {
        return model.summaryProperty().getValue();
    }

    @Test
    void theFirstPictureIsNoNewsHoweverItsPartsArrive() {
        show(SampleCluster.awaited(), SampleCluster.half(), SampleCluster.full());
        assertEquals("", summary());
        assertEquals(List.of(), lines());
    }

    @Test
    void acceptingTheAddressesOfTheNodesIsNoNews() {
        ClusterSnapshot seen = SampleCluster.reachable();
        VaultFailure why = new VaultFailure.NotAccepted(Example.tried());
        show(
                seen.withNodes(
                        seen.nodes()
                                .map(nodes ->
                                        nodes.stream()
                                                .map(n ->
                                                        !n.name().equals("bao-1")
                                                                ? n
                                                                : n.answered(
                                                                                n.asked(),
                                                                                n.role(),
                                                                                SealStatus.UNKNOWN,
                                                                                "")
                                                                        .failed(why))
                                                .toList())),
                seen);

        assertEquals(List.of(), lines());
    }

    /// The stored picture of the last visit has no connections.
    @Test
    void theStateOfAnEngineIsNoNewsIfItsConnectionsWereUnknown() {
        ClusterSnapshot now = SampleCluster.withUnregisteredConnection();
        Assessment before = Assessment.of(now.withDatabases(new Part.Awaited<>()));
        assertEquals(List.of(), SnapshotComparison.of(before, Assessment.of(now)));
    }

    @Test
    void readingTheSameAgainIsNoNews() {
        show(
                SampleCluster.full(),
                SampleCluster.awaited(),
                SampleCluster.half(),
                SampleCluster.full());
        assertEquals("", summary());
    }

    /// F7 opens the list also when it is empty.
    @Test
    void anEmptyListSaysSinceWhenNothingHasChanged() {
        assertEquals("Changes", model.titleProperty().getValue());
        show(SampleCluster.full());
        assertEquals("No changes since 14:02", model.titleProperty().getValue());
    }

    @Test
    void aMountThatRunsSomethingElseIsOneChangeWithBothVersions() {
        show(SampleCluster.full(), CHANGED);
        assertEquals(List.of("auth/corp/: runs v0.9.2, was v0.9.1"), lines());
        assertEquals("1 change since 14:02", summary());
    }

    @Test
    void theSameVersionOfAnotherBinaryIsToldByItsSha256() {
        PluginBuild rebuilt = new PluginBuild("v0.9.2", "feedc0de".repeat(8));
        show(SampleCluster.full(), withAuths(each("auth/corp-ci/", m -> running(m, rebuilt))));
        assertTrue(
                lines().contains("auth/corp-ci/: runs v0.9.2 · feedc0de, was v0.9.2 · c3d41f0a"),
                () -> lines().toString());
        assertTrue(
                lines().contains("auth/corp-ci/: needs reload, was as configured"),
                () -> lines().toString());
    }

    @Test
    void mountsThatComeAndGoAreListed() {
        show(
                SampleCluster.full(),
                withAuths(mounts -> {
                    mounts.removeIf(m -> m.path().equals(CORP));
                    mounts.add(
                            new Mount(
                                    MountPath.auth("new"),
                                    "jwt",
                                    "auth_jwt_1",
                                    "",
                                    "",
                                    SampleCluster.CORP_NEW,
                                    ""));
                    return mounts;
                }));
        assertEquals(
                Set.of("auth/new/: mounted (jwt)", "auth/corp/: unmounted (corp-sso)"),
                Set.copyOf(lines()));
        assertEquals("2 changes since 14:02", summary());
    }

    @Test
    void aRowThatIsRegisteredAnewChangesTheMountsThatRunIt() {
        Catalog catalog = SampleCluster.full().catalog().known().orElseThrow();
        PluginBuild rebuilt = new PluginBuild("v0.9.2", "feedc0de".repeat(8));
        List<Plugin> rows =
                catalog.plugins().stream()
                        .map(p ->
                                p.build().equals(SampleCluster.CORP_NEW)
                                        ? new Plugin(PluginType.AUTH, p.name(), rebuilt, false, "")
                                        : p)
                        .toList();
        show(
                SampleCluster.full(),
                SampleCluster.full().withCatalog(known(new Catalog(rows, catalog.pins()))));
        assertEquals(
                Set.of(
                        "corp-sso v0.9.2: re-registered: sha256 feedc0de…, was sha256 c3d41f0a…",
                        "auth/corp-ci/: needs reload, was as configured"),
                Set.copyOf(lines()));
    }

    @Test
    void halfAReadingIsNotComparedWithTheOtherHalf() {
        // only the catalog has arrived; without the mounts, a reload would seem to be due
        show(SampleCluster.full());
        ClusterSnapshot next =
                ClusterSnapshot.awaited(
                        SampleCluster.TRAITS,
                        "prod-eu",
                        SampleCluster.full().namespace(),
                        LATER.minusMillis(40));
        Catalog empty = new Catalog(List.of(), List.of());
        show(next.withCatalog(known(empty)));
        assertEquals("", summary());
    }

    @Test
    void aNodeThatChangesItsRoleOrCannotBeReachedIsListed() {
        List<Node> nodes = new ArrayList<>(SampleNodes.all());
        nodes.set(0, node(nodes.get(0), NodeRole.STANDBY, SealStatus.UNSEALED));
        nodes.set(1, node(nodes.get(1), NodeRole.ACTIVE, SealStatus.UNSEALED));
        nodes.set(2, node(nodes.get(2), NodeRole.STANDBY, SealStatus.SEALED));
        show(
                SampleCluster.full(),
                SampleCluster.full().withNodes(new Part.Known<>(nodes, SampleCluster.READ)));
        assertEquals(
                Set.of(
                        "bao-0: standby, was active",
                        "bao-1: active, was standby",
                        "bao-2: sealed, was reachable"),
                Set.copyOf(lines()));
    }

    @Test
    void aRoleThatWasUnknownMeanwhileHasNotChanged() {
        List<Node> nodes = new ArrayList<>(SampleNodes.all());
        nodes.set(2, node(nodes.get(2), NodeRole.UNKNOWN, SealStatus.UNSEALED));
        show(
                SampleCluster.full(),
                SampleCluster.full().withNodes(new Part.Known<>(nodes, SampleCluster.READ)),
                SampleCluster.full());
        assertEquals(List.of(), lines());
    }

    @Test
    void whatMayNoLongerBeReadHasNotChanged() {
        show(SampleCluster.full(), SampleCluster.denied(), SampleCluster.full());
        assertEquals(List.of(), lines());
    }

    @Test
    void aServerThatIsGoneForAWhileHasNotChanged() {
        VaultFailure gone = SampleCluster.GONE;
        show(
                SampleCluster.full(),
                SampleCluster.awaited()
                        .withSecrets(new Part.Unreadable<>(gone))
                        .withNodes(new Part.Unreadable<>(gone)),
                SampleCluster.full());
        assertEquals(List.of(), lines());
    }

    @Test
    void whatWentAndCameBackStandsOnceAndSaysSo() {
        show(SampleCluster.full(), CHANGED, SampleCluster.full());
        assertEquals(
                Set.of(
                        "auth/corp/: changed, now v0.9.1 again",
                        "auth/corp/: needs reload, was as configured"),
                Set.copyOf(lines()));
    }

    @Test
    void aMoveAndItsWayBackGiveNoLineTwice() {
        Subject mount = Subject.of(CHANGED.auths().known().orElseThrow().getFirst());
        assertEquals(
                List.of("changed, now v1.0.0 again", "changed, now set to v1.0.0 again"),
                Stream.of(Change.Aspect.RUNS, Change.Aspect.ASKS)
                        .map(a -> new Change(mount, a, "v1.0.0", "v1.0.0", SampleCluster.READ, 2))
                        .map(ChangeLine::what)
                        .toList());
    }

    @Test
    void whatCameAndWentNamesNoValue() {
        ClusterSnapshot without = withAuths(mounts -> mounts.subList(1, mounts.size()));
        show(without, SampleCluster.full(), without);
        assertEquals(1, lines().size());
        assertTrue(lines().getFirst().endsWith(": appeared, and is gone again"), lines()::toString);
    }

    private static ClusterSnapshot kvRunning(PluginBuild build) {
        ClusterSnapshot full = SampleCluster.full();
        return full.withSecrets(
                known(
                        full.secrets().known().orElseThrow().stream()
                                .map(m -> m.plugin().equals("kv") ? running(m, build) : m)
                                .toList()));
    }

    @Test
    void anotherVersionOfABuiltinIsNoNews() {
        show(SampleCluster.full(), kvRunning(new PluginBuild("v3+builtin", "")));
        assertEquals("", summary());
    }

    @Test
    void manyAlikeAreOneLine() {
        show(SampleCluster.full(), kvRunning(new PluginBuild("v9", "ab")));
        assertEquals(
                List.of(
                        "6 mounts: needs reload, was as configured",
                        "6 mounts: runs v9, was builtin"),
                lines());
        assertEquals("12 changes since 14:02", summary());
    }

    @Test
    void aMarkFadesAfterTwoMinutesButTheListKeepsTheChange() {
        show(SampleCluster.full(), CHANGED);
        assertEquals(Set.of(CORP), snapshots.changed().identitiesProperty().get());
        clock.pass(Duration.ofSeconds(60 + 119));
        model.tick();
        assertTrue(snapshots.changed().has(CORP));
        clock.pass(Duration.ofSeconds(2));
        model.tick();
        assertEquals(Set.of(), snapshots.changed().identitiesProperty().get());
        assertEquals("1 change since 14:02", summary());
    }

    @Test
    void anotherConnectionBeginsWithoutNews() {
        show(SampleCluster.full());
        snapshots.clear();
        show(CHANGED);
        assertEquals("", summary());
    }

    @Test
    void theNextSessionBeginsWithWhatChangedMeanwhile() {
        Map<String, ClusterSnapshot> stored = new HashMap<>();
        LastSeen memory =
                new LastSeen() {
                    @Override
                    public Optional<ClusterSnapshot> before(
                            ClusterIdentity cluster, ClusterSnapshot now) {
                        return Optional.ofNullable(stored.get(now.clusterName()));
                    }

                    @Override
                    public void keep(ClusterIdentity cluster, ClusterSnapshot now) {
                        stored.put(now.clusterName(), now);
                    }
                };
        ChangesModel first = next(memory);
        show(SampleCluster.full());
        assertEquals("", first.summaryProperty().getValue());
        snapshots.clear();
        clock.pass(Duration.ofDays(1));

        show(CHANGED);

        assertEquals("1 change since 24 Nov 14:02", first.summaryProperty().getValue());
        ChangeLine line = first.linesProperty().getValue().getFirst();
        assertEquals("runs v0.9.2, was v0.9.1", line.what());
        assertEquals("while you were away", line.time());

        clock.pass(Duration.ofMinutes(1));
        first.remember(false, ClusterIdentity.UNKNOWN);
        show(SampleCluster.full());
        assertEquals(
                SampleCluster.CORP_NEW,
                Assessment.of(Objects.requireNonNull(stored.get("prod-eu")))
                        .mount(CORP)
                        .orElseThrow()
                        .mount()
                        .running(),
                "a practice cluster ends with its session");
    }

    /// The builds of single nodes are read last, and were the same before.
    @Test
    void aMountThatWasDownBeforeIsNoNewsWhenTheNodesFollow() {
        ClusterSnapshot troubled = TroubledCluster.snapshot();
        show(SampleCluster.full(), troubled);
        assertEquals("", summary());
        show(troubled.withExternal(new Part.Known<>(ExternalMounts.NONE, LATER)));
        assertTrue(lines().contains("auth/corp-ci/: as configured, was down on bao-3"));
    }

    /// A new list beside the nodes' old builds would show a state that the mount never had.
    @Test
    void aStateIsComparedOnlyWithTheNodesBuildsOfItsOwnReading() {
        ClusterSnapshot first = TroubledCluster.snapshot();
        ClusterSnapshot lists =
                ClusterSnapshot.awaited(
                                first.traits(), first.clusterName(), first.namespace(), LATER)
                        .withCatalog(known(first.catalog().known().orElseThrow()))
                        .withSecrets(known(first.secrets().known().orElseThrow()))
                        .withAuths(CHANGED.auths());
        show(first, lists);
        assertEquals(List.of("auth/corp/: runs v0.9.2, was v0.9.1"), lines());

        List<ExternalMounts.Row> rows =
                first.external().rows().stream()
                        .map(row ->
                                row.mount().path().equals(CORP)
                                                && !row.node()
                                                        .equals(
                                                                first.external()
                                                                        .rows()
                                                                        .getLast()
                                                                        .node())
                                        ? row.withRunning(SampleCluster.CORP_NEW)
                                        : row)
                        .toList();
        show(lists.withExternal(known(new ExternalMounts(rows, List.of()))));
        assertEquals(
                List.of("auth/corp/: differs on bao-3, was needs reload"),
                lines().stream().filter(line -> !line.contains(": runs ")).toList());
    }

    private ChangesModel next(LastSeen memory) {
        UiServices services = FakeServices.of(here, clock);
        return new ChangesModel(
                snapshots,
                new UiServices(
                        here,
                        clock,
                        services.remembered(),
                        services.files(),
                        services.history(),
                        services.connections(),
                        services.connectionFiles(),
                        services.windows(),
                        services.keychain(),
                        services.notifications(),
                        memory,
                        services.tunnels(),
                        services.prompts()));
    }

    @Test
    void dismissingBeginsANewList() {
        show(SampleCluster.full(), CHANGED);
        assertTrue(snapshots.changed().has(MountPath.auth("corp")));
        clock.pass(Duration.ofMinutes(3));
        model.dismiss();
        assertEquals("", model.summaryProperty().getValue());
        assertEquals(Set.of(), snapshots.changed().identitiesProperty().get());
        snapshots.publish(SampleCluster.full());
        assertEquals("2 changes since 14:05", model.summaryProperty().getValue());
    }

    @Test
    void whatIsDismissedWhileItsLinesAreMadeStaysAway() {
        Deque<Runnable> later = new ArrayDeque<>();
        AtomicReference<Runnable> click = new AtomicReference<>(() -> {});
        Clock whenLinesAreMade =
                new Clock() {
                    @Override
                    public Instant instant() {
                        return clock.instant();
                    }

                    @Override
                    public ZoneId getZone() {
                        click.getAndSet(() -> {}).run();
                        return clock.getZone();
                    }

                    @Override
                    public Clock withZone(ZoneId zone) {
                        return this;
                    }
                };
        ChangesModel slow =
                new ChangesModel(
                        snapshots,
                        FakeServices.of(new Threads(Runnable::run, later::add), whenLinesAreMade));
        snapshots.publish(SampleCluster.full());
        click.set(slow::dismiss);
        snapshots.publish(CHANGED);
        later.forEach(Runnable::run);
        assertEquals("", slow.summaryProperty().getValue());
    }
}
