package dev.reseat.fakes;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Results of rehearsals.
public final class Trials {
    /// What OpenBao 2.7 says about a program that isn't there.
    public static final String MISSING =
            "error while validating the command path: lstat /opt/plugins/corp-sso-0.9.2: no such file or directory";

    private Trials() {}

    /// Creates the result for each node of a plan, by its index.
    public static RehearsalResult of(ReloadPlan plan, IntFunction<Outcome> outcomes) {
        List<Finding> findings =
                PluginChange.startedBy(plan).stream()
                        .flatMap(c ->
                                IntStream.range(0, plan.reached().size())
                                        .mapToObj(n ->
                                                new Finding(
                                                        c,
                                                        plan.reached().get(n),
                                                        outcomes.apply(n))))
                        .toList();
        return new RehearsalResult(findings, "");
    }

    /// The rights of a token that may do everything.
    public static Capabilities all() {
        return new Capabilities(
                Capabilities.paths().stream()
                        .collect(Collectors.toMap(p -> p, _ -> Set.of("root"))));
    }
}
