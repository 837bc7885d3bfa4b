package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Vault from 2.2 reloads 32 mounts at once, and often fails a request for more while clients use them.
class ManyMountsTest {
    private static final ReloadTarget.OfPlugin DOCS =
            new ReloadTarget.OfPlugin(PluginType.SECRET, "docs");

    private static ClusterSnapshot cluster(ServerTraits server, int mounts, PluginBuild build) {
        return Plans.snapshot(
                server,
                IntStream.range(0, mounts)
                        .mapToObj(i -> Example.mount("docs-" + i + "/", "docs", build))
                        .toList());
    }

    private static List<Integer> sizes(ServerTraits server, Pace pace) {
        return Plans.sameBinary(server, ReloadScope.LOCAL, pace, 60).steps().stream()
                .map(step -> step.mounts().size())
                .toList();
    }

    private static boolean warnsByName(ClusterSnapshot cluster) {
        return Plans.ofPlugin(cluster, ReloadScope.LOCAL, DOCS.type(), DOCS.name())
                .checks()
                .stream()
                .anyMatch(check -> check.code() == Check.Code.TOO_MANY_AT_ONCE && check.warns());
    }

    private static boolean needsLists(ClusterSnapshot cluster) {
        return ChoiceBuilder.needsLists(Assessment.of(cluster), DOCS);
    }

    @Test
    void aRequestThereNamesAtMost32AndOtherServersKeepTheirLists() {
        assertEquals(List.of(1, 5, 32, 22), sizes(Example.VAULT_2_2, Pace.CAREFUL));
        assertEquals(List.of(32, 28), sizes(Example.VAULT_2_2, Pace.TOGETHER));
        assertEquals(List.of(50, 10), sizes(Example.VAULT_1_20, Pace.TOGETHER));
    }

    @Test
    void onlyMoreThan32ExternalMountsThereNeedListsOrAWarning() {
        ClusterSnapshot many = cluster(Example.VAULT_2_2, 33, Plans.OLD);
        assertTrue(needsLists(many) && warnsByName(many));

        for (ClusterSnapshot safe :
                List.of(
                        cluster(Example.VAULT_2_2, 32, Plans.OLD),
                        cluster(Example.VAULT_2_2, 33, Example.builtin()),
                        cluster(Example.VAULT_1_20, 33, Plans.OLD))) {
            assertFalse(needsLists(safe) || warnsByName(safe));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 33})
    void aTokenThatSeesOnlySomeMountsStaysByNameAndIsWarned(int seen) {
        ClusterSnapshot all = cluster(Example.VAULT_2_2, seen, Plans.OLD);
        ClusterSnapshot some = all.withSecrets(Example.partial(all.mounts(), "read on sys/mounts"));

        assertFalse(needsLists(some));
        assertTrue(warnsByName(some));
    }
}
