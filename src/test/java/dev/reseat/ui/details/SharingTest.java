package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.NodeReports;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Mounts that may share a process: same plugin, type and external build.
class SharingTest {
    private static final PluginBuild OLD = SampleCluster.CORP_OLD;
    private static final PluginBuild NEW = SampleCluster.CORP_NEW;
    private static final PluginBuild BUILTIN = new PluginBuild("v2.7.2+builtin.bao", "");
    private static final MountPath TWO = MountPath.auth("two");
    private static final Mount ONE = mount(MountPath.auth("one"), "corp-sso", OLD);

    private static Mount mount(MountPath path, String plugin, @Nullable PluginBuild running) {
        return new Mount(path, plugin, path.value(), "", "", running, "");
    }

    private static List<MountPath> sharing(Mount first, Mount second) {
        List<Mount> both = List.of(first, second);
        Assessment assessment =
                Assessment.of(
                        SampleCluster.full()
                                .withAuths(known(both, true))
                                .withSecrets(known(both, false)));
        return MountFacts.of(
                        assessment,
                        assessment.mount(first.path()).orElseThrow(),
                        NodeReports.NONE,
                        AdviceSource.NONE)
                .sharing();
    }

    private static Part<List<Mount>> known(List<Mount> mounts, boolean auth) {
        return Example.known(mounts.stream().filter(m -> m.path().isAuth() == auth).toList());
    }

    @Test
    void theSamePluginTypeAndVersionMayShare() {
        assertEquals(List.of(TWO), sharing(ONE, mount(TWO, "corp-sso", OLD)));
    }

    @Test
    void theSha256DoesNotCountBecauseItCanBeOutdated() {
        PluginBuild other = new PluginBuild(OLD.version(), NEW.sha256());
        assertEquals(List.of(TWO), sharing(ONE, mount(TWO, "corp-sso", other)));
    }

    static Stream<Mount> others() {
        return Stream.of(
                mount(TWO, "corp-sso", NEW),
                mount(TWO, "corp-sso-beta", OLD),
                mount(MountPath.secret("two"), "corp-sso", OLD),
                mount(TWO, "corp-sso", null),
                mount(TWO, "corp-sso", BUILTIN));
    }

    @ParameterizedTest
    @MethodSource("others")
    void anotherPluginTypeOrVersionSharesNothing(Mount other) {
        assertEquals(List.of(), sharing(ONE, other));
    }

    @Test
    void aBuiltinHasNoProcessToShare() {
        MountPath one = ONE.path();
        assertEquals(
                List.of(),
                sharing(mount(one, "userpass", BUILTIN), mount(TWO, "userpass", BUILTIN)));
    }
}
