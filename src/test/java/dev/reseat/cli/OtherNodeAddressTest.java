package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.plan.Planner;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Connection;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The printed commands of a connection to bao-0 that had to go on through bao-1.
class OtherNodeAddressTest {
    private static final Node FIRST = Example.node("bao-0", NodeRole.STANDBY);
    private static final Node DEAD = FIRST.failed(Example.refused());
    private static final NodeAddress OTHER = Example.address("bao-1");

    @TempDir private Path folder;
    private final ClusterOptions where = new ClusterOptions();

    private Optional<OtherNodeAddress> detour(Node first) {
        ClusterSnapshot now =
                Example.snapshot(Example.BAO_2_7, List.of(), List.of())
                        .withNodes(
                                Example.known(
                                        List.of(first, Example.node("bao-1", NodeRole.ACTIVE))));
        FakeCluster cluster = new FakeCluster(now);
        cluster.enter(OTHER);
        Connection on = Example.connection(cluster, "bao-0", Environment.PRODUCTION, first.asked());
        AtomicReference<Optional<OtherNodeAddress>> found = new AtomicReference<>(Optional.empty());
        new CommandUser(folder)
                .at(first.asked(), "token")
                .run(host -> {
                    try (Invocation call = new Invocation(host, new Output(host, true), null)) {
                        found.set(OtherNodeAddress.of(call, where, on, now));
                    }
                    return 0;
                });
        return found.get();
    }

    @Test
    void aCommandNamesTheNodeThatServesAndConfirmsItsName() {
        ShellCommand command =
                new ShellCommand(false, null, "back", "3f2a")
                        .option("--address", DEAD.asked())
                        .option("--confirm", DEAD.asked().shownHost());
        OtherNodeAddress detour = detour(DEAD).orElseThrow();

        detour.apply(command);

        assertEquals(
                List.of("back", "3f2a", "--address", OTHER.value(), "--confirm", OTHER.shownHost()),
                command.arguments());
        String first = detour.act().orElseThrow().command();
        assertTrue(first.contains("VAULT_ADDR") && first.contains(OTHER.value()), first);
    }

    @Test
    void aSavedConnectionNeedsTheOtherAddress() {
        where.connection = "prod";

        ManualStep first = detour(DEAD).orElseThrow().act().orElseThrow();

        assertTrue(first.text().contains("prod has no other address, add " + OTHER), first::text);
    }

    @ParameterizedTest
    @CsvSource({"id-1, id-1, true", "id-1, id-2, false", "'', '', false"})
    void onlyTheClusterIdLetsAnotherNodeFollowARun(String then, String now, boolean follows) {
        ClusterSnapshot snapshot = Example.snapshot(Example.BAO_2_7, List.of(), List.of());
        ReloadPlan plan =
                Plans.planner(InstantSource.fixed(Example.START))
                        .plan(
                                Assessment.of(snapshot),
                                ChoiceBuilder.of(new ReloadTarget.ActiveNode()),
                                new Planner.Destination(
                                        "bao-0", DEAD.asked(), false, DEAD.asked(), null, then));
        Connection other =
                new Connection(
                        new FakeCluster(snapshot),
                        "bao-1",
                        Environment.PRODUCTION,
                        OTHER,
                        "",
                        Set.of(),
                        new ClusterIdentity(now, ""),
                        "");

        assertEquals(follows, other.reachesOtherNode(plan, snapshot));
        assertFalse(other.reaches(plan), "the plan itself stays with its address");
    }

    @Test
    void aNodeThatIsBackStaysTheAddress() {
        assertFalse(detour(FIRST).isPresent());
    }
}
