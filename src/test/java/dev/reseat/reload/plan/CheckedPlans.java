package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sample plans, and assertions for their checks.
public final class CheckedPlans {
    /// A mount that runs the old build and is tuned to the new one.
    public static final Mount TUNED = mount("docs/", "docs", "v2.0.0", Plans.OLD);

    private CheckedPlans() {}

    /// A cluster with these traits and the tuned mount.
    public static ClusterSnapshot tuned(ServerTraits traits) {
        return Example.snapshot(traits, List.of(TUNED), Plans.ROWS);
    }

    /// Mounts `docs-0000/`, ... that run one version and are tuned to the next.
    static List<Mount> tuned(String plugin, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> mount(plugin + "-%04d/".formatted(i), plugin, "v2.0.0", Plans.OLD))
                .toList();
    }

    /// Two versions of each plugin, and the builtin kv.
    static List<Plugin> rows(String... plugins) {
        List<Plugin> rows = new ArrayList<>(List.of(row("kv/", "kv", builtin())));
        for (String p : plugins) {
            rows.add(row(p + "/", p, Plans.OLD));
            rows.add(row(p + "/", p, Plans.NEW));
        }
        return rows;
    }

    /// A plan for all mounts of the snapshot at the active node.
    public static ReloadPlan plan(ClusterSnapshot snapshot, Pace pace) {
        return Plans.ofMounts(snapshot, ReloadScope.LOCAL, pace, snapshot.mounts());
    }

    public static ReloadPlan local(ClusterSnapshot snapshot) {
        return plan(snapshot, Pace.CAREFUL);
    }

    /// A careful plan for all mounts of the snapshot on every node.
    public static ReloadPlan global(ClusterSnapshot snapshot) {
        return Plans.ofMounts(snapshot, ReloadScope.GLOBAL, Pace.CAREFUL, snapshot.mounts());
    }

    /// Asserts that a plan has a check.
    ///
    /// @param values names and numbers that its text must have
    public static void assertSays(
            ReloadPlan plan, Check.Level level, Check.Code code, String... values) {
        assertTrue(
                matching(plan, code, values).anyMatch(c -> c.level() == level),
                () -> level + " " + code + " " + List.of(values) + " is not in " + plan.checks());
    }

    public static void assertSilent(ReloadPlan plan, Check.Code code, String... values) {
        assertEquals(List.of(), matching(plan, code, values).toList());
    }

    private static Stream<Check> matching(ReloadPlan plan, Check.Code code, String... values) {
        return plan.checks().stream()
                .filter(c -> c.code() == code && Stream.of(values).allMatch(c.text()::contains));
    }

    /// Gives each entry a file of its own, as a token sees it that may read them.
    static ClusterSnapshot withFiles(ClusterSnapshot snapshot) {
        return snapshot.withCatalog(
                snapshot.catalog()
                        .map(c ->
                                c.with(
                                        c.plugins().stream()
                                                .collect(
                                                        Collectors.toMap(p -> p, Plugin::fullName)),
                                        Set.of())));
    }
}
