package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The start time of a node in its details.
class UptimeTest extends DetailsSetup {
    private static final Instant START = SampleCluster.READ.minus(Duration.ofDays(3));

    private final List<NodeAddress> asked = new ArrayList<>();

    UptimeTest() {
        says(started(START, SampleCluster.READ));
        connect();
        hold();
        picture(SampleCluster.full());
    }

    /// @param now by the node's clock
    private static Part<ServerTime> started(Instant start, Instant now) {
        return new Part.Known<>(ServerTime.of(start, now), SampleCluster.READ);
    }

    private void says(Part<ServerTime> start) {
        cluster.starting(node -> {
            asked.add(node);
            return start;
        });
    }

    private void picture(ClusterSnapshot snapshot) {
        snapshots.publish(snapshot);
        run();
    }

    private static NodeAddress address(int node) {
        return new NodeAddress("https://bao-%d.eu.example.com:8200".formatted(node));
    }

    private void open(int node) {
        opening.open(node(node));
    }

    private NodeFacts shown() {
        return (NodeFacts) content();
    }

    private Optional<Fact> fact(String id) {
        return shown().facts().stream().filter(f -> f.id().equals(id)).findFirst();
    }

    private Optional<Fact> fact() {
        return fact("start");
    }

    private String span() {
        return fact("uptime").orElseThrow().value();
    }

    private static Node sealed(int which) {
        return SampleNodes.node(which)
                .answered(address(which), NodeRole.STANDBY, SealStatus.SEALED, "2.7.2");
    }

    private static Part<TokenFacts> withFewUses() {
        return new Part.Known<>(
                new TokenFacts("operator", List.of(), null, 5, Namespace.ROOT, "", false),
                SampleCluster.READ);
    }

    @Test
    void theNodeItselfIsAskedOnceAndNoRefreshAsksAgain() {
        open(2);
        run();
        assertEquals(List.of(address(2)), asked);
        Fact fact = fact().orElseThrow();
        assertEquals("Up since", fact.name());
        assertEquals("21 Nov 2026, 14:02:11", fact.value());
        assertEquals("3 days", span());
        assertTrue(fact.source().contains("/v1/sys/metrics"), fact::source);
        assertTrue(fact.source().contains(address(2).value()), fact::source);
        picture(SampleCluster.full());
        picture(SampleCluster.full());
        assertEquals(List.of(address(2)), asked);
        assertTrue(fact().isPresent());
    }

    @Test
    void itIsAskedAgainWhereAPersonReadsAgain() {
        open(2);
        run();
        says(started(START.plusSeconds(60), SampleCluster.READ));
        model.askRaw();
        run();
        assertEquals(List.of(address(2), address(2)), asked);
        assertEquals("21 Nov 2026, 14:03:11", fact().orElseThrow().value());
        assertEquals("2 days", span());
    }

    @Test
    void theUptimeIsByTheNodesOwnClock() {
        says(started(START, START.plus(Duration.ofMinutes(3))));
        open(2);
        run();
        assertEquals("3 min", span());
    }

    @Test
    void howLongThatIsIsNotClaimedForTimeInWhichNobodyAsked() {
        open(2);
        run();
        clock.pass(Duration.ofSeconds(119));
        model.tick();
        run();
        assertEquals("3 days", span());
        clock.pass(Duration.ofDays(1));
        model.tick();
        run();
        assertEquals("3 days, read 24 h ago", span(), "the node may have started anew meanwhile");
        assertEquals(1, asked.size());
    }

    static List<Arguments> reasons() {
        FailedRequest request = new FailedRequest("GET", address(2), "/v1/sys/metrics");
        return List.of(
                arguments(
                        new VaultFailure.NotOffered(request, "prometheus is not enabled"),
                        "unknown: the server says “prometheus is not enabled”",
                        true),
                arguments(
                        new VaultFailure.Denied(request, new RequiredRight("read", "sys/metrics")),
                        "unknown: the token lacks read on sys/metrics",
                        false));
    }

    /// @param telemetry true if another setting of the server would help
    @ParameterizedTest
    @MethodSource("reasons")
    void whyAServerDoesNotTellIsSaidInOneSentence(
            VaultFailure why, String sentence, boolean telemetry) {
        says(new Part.Unreadable<>(why));
        open(2);
        run();
        Fact fact = fact().orElseThrow();
        assertEquals(sentence, fact.value());
        assertEquals(telemetry, fact.source().contains("telemetry"), fact::source);
    }

    @Test
    void whatDoesNotAnswerForItselfIsNotAsked() {
        open(4);
        run();
        assertTrue(shown().node().failure().isPresent());
        picture(SampleCluster.withNode(2, sealed(2)));
        open(2);
        run();
        Node behindOneAddress =
                SampleNodes.node(2)
                        .answered(address(3), NodeRole.STANDBY, SealStatus.UNSEALED, "2.7.2");
        picture(SampleCluster.withNode(2, behindOneAddress));
        run();
        assertEquals(List.of(), asked, "not reached, sealed, two behind one address");
        assertEquals(Optional.empty(), fact());
    }

    @Test
    void aNodeThatWentAwayMayHaveStartedAnew() {
        open(2);
        run();
        picture(SampleCluster.withNode(2, sealed(2)));
        assertEquals(Optional.empty(), fact());
        picture(SampleCluster.full());
        assertEquals(List.of(address(2), address(2)), asked);
        assertTrue(fact().isPresent());
    }

    @Test
    void aTokenWithFewUsesLeftIsNotSpentOnIt() {
        picture(SampleCluster.full().withToken(withFewUses()));
        open(2);
        run();
        assertEquals(List.of(), asked);
        model.askRaw();
        run();
        assertEquals(List.of(address(2)), asked);
    }

    @Test
    void beforeItIsKnownHowManyUsesTheTokenHasNoneIsSpentOnIt() {
        snapshots.clear();
        open(2);
        picture(SampleCluster.full().withToken(new Part.Awaited<>()));
        picture(SampleCluster.full().withToken(withFewUses()));
        assertEquals(List.of(), asked);
        snapshots.clear();
        run();
        picture(SampleCluster.full().withToken(new Part.Awaited<>()));
        picture(SampleCluster.full());
        assertEquals(List.of(address(2)), asked);
    }

    @Test
    void anAnswerAboutWhatIsNoLongerShownIsDropped() {
        open(1);
        opening.open(node(2));
        says(
                new Part.Unreadable<>(
                        new VaultFailure.TokenRefused(
                                new FailedRequest("GET", address(2), "/v1/sys/metrics"))));
        run();
        assertEquals(List.of(address(2)), asked, "nothing is asked about the one left at once");
        assertEquals("unknown: the server doesn’t accept this token", fact().orElseThrow().value());
    }
}
