package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.session.ThreeVoters.DOCS;
import static dev.reseat.session.ThreeVoters.STANDBYS;
import static dev.reseat.session.ThreeVoters.WIKI;
import static dev.reseat.session.ThreeVoters.WITHOUT_TRIAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// With `--yes` or blue buttons alone, no build reaches all voting standbys at once untried, on any server.
///
/// Vault Enterprise is left out. Nothing can be tried there, and no failed start is known to crash its standbys.
class UntriedBuildLawTest {
    private static final PluginBuild REBUILT = Example.build(OLD.version(), "ab".repeat(32));

    private enum Token {
        MAY_TRY(site -> site),
        LACKS_RIGHTS(site -> site.rights(WITHOUT_TRIAL)),
        BATCH(ThreeVoters::batchToken),
        ONLY_GLOBAL(site -> site.rights(new Capabilities(WITHOUT_TRIAL.byPath(), true)));

        @SuppressWarnings("ImmutableEnumChecker")
        final UnaryOperator<ThreeVoters> signIn;

        Token(UnaryOperator<ThreeVoters> signIn) {
            this.signIn = signIn;
        }
    }

    private enum Change {
        MOVE,
        WAY_BACK,
        REBUILD,
        BLUE_FOR_A_REBUILD,
        BLUE_FOR_A_REPLACED_VERSION;

        ReloadPlan plan(ThreeVoters site) {
            return switch (this) {
                case MOVE -> site.plan(NEW, false, DOCS, WIKI);
                case WAY_BACK -> site.plan(NEW, true, DOCS, WIKI);
                case REBUILD -> site.catalog(REBUILT).plan(null, false, DOCS, WIKI);
                case BLUE_FOR_A_REBUILD -> blue(site.catalog(REBUILT).session());
                case BLUE_FOR_A_REPLACED_VERSION -> blue(site.catalog(NEW).session());
            };
        }

        private static ReloadPlan blue(Session session) {
            Assessment now = session.newest();
            FollowUp step =
                    session.advice(now, List.of(DOCS, WIKI))
                            .getFirst()
                            .steps()
                            .blue()
                            .orElseThrow()
                            .step();
            return session.plan(ChoiceBuilder.of(step, Pace.CAREFUL, now));
        }
    }

    /// One server for each distinct row of the table. Versions without a catalog of versions have nothing to move to.
    static Stream<ServerTraits> servers() {
        Map<String, ServerTraits> rows = new LinkedHashMap<>();
        for (Product product : List.of(Product.OPENBAO, Product.VAULT_COMMUNITY)) {
            for (int n = product == Product.OPENBAO ? 2_00_0 : 1_12_0; n < 2_10_0; n++) {
                ServerTraits traits =
                        Example.traits(
                                product, "%d.%d.%d".formatted(n / 1000, n / 10 % 100, n % 10));
                rows.putIfAbsent(
                        traits.toString().replace(traits.version().toString(), ""), traits);
            }
            rows.put(product + " hidden", Example.traits(product, ""));
        }
        return rows.values().stream();
    }

    /// Says what real servers do, by the version and the requests alone.
    private static boolean reachesAllStandbysAtOnce(ReloadPlan plan) {
        ServerVersion version = plan.traits().version();
        if (plan.traits().product() != Product.OPENBAO) {
            return false;
        }
        if (version.hidden() || version.atLeast(2, 7, 2)) {
            return plan.steps().stream().anyMatch(step -> step.wire().body().contains("global"));
        }
        return version.atLeast(2, 6, 3);
    }

    @ParameterizedTest
    @MethodSource("servers")
    void noBuildReachesAllStandbysAtOnceUntried(ServerTraits server) {
        List<String> untried = new ArrayList<>();
        for (Change change : Change.values()) {
            for (Token token : Token.values()) {
                for (Outcome outcome :
                        List.of(
                                new Starts(),
                                new CannotTell("it didn’t answer"),
                                new WouldFail("exit status 2"))) {
                    ThreeVoters site = token.signIn.apply(new ThreeVoters(server));
                    ReloadPlan plan = change.plan(site);
                    boolean sent = site.lastStandby(outcome, plan).sends(plan);
                    boolean started =
                            outcome instanceof Starts
                                    && token != Token.BATCH
                                    && asked(site).equals(STANDBYS);
                    if (sent && reachesAllStandbysAtOnce(plan) && !started) {
                        untried.add(change + " " + token + " " + outcome);
                    }
                }
            }
        }
        assertEquals(List.of(), untried);
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aBuildThatStartsEverywhereNeedsNoOverride(ServerTraits server) {
        for (Change change :
                List.of(Change.MOVE, Change.WAY_BACK, Change.REBUILD, Change.BLUE_FOR_A_REBUILD)) {
            ThreeVoters site = new ThreeVoters(server);
            ReloadPlan plan = change.plan(site);

            assertTrue(
                    site.lastStandby(new Starts(), plan).sends(plan),
                    change + ": " + plan.checks());
        }
    }

    private static List<String> asked(ThreeVoters site) {
        return site.runs.tried().stream()
                .filter(trial -> !trial.onlyChecksFile())
                .flatMap(trial -> trial.standbys().stream())
                .map(PlannedNode::name)
                .toList();
    }
}
