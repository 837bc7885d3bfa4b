package dev.reseat.reload.memory;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.WritingBuild;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final String MOUNT = "docs-0/";
    private static final int ACTIVE = 0;
    private static final int STANDBY = 1;

    private final Ledger ledger = new Ledger();

    private static ReloadRun reload(int node, PluginBuild from, PluginBuild to, Answer answer) {
        Mount mount = Example.mount(MOUNT, "docs", to.version(), from);
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.atNodes(
                        Plans.snapshot(Example.BAO_2_7, List.of(mount)),
                        List.of(Example.threeNodes().get(node))),
                _ -> {});
        runs.sent(0).answered(0, answer).seen(0, 0, to).closed();
        return runs.run();
    }

    private static List<PluginBuild> builds(List<FailedReload> failures) {
        return failures.stream().map(FailedReload::tried).toList();
    }

    @Test
    void aFailureIsPastAfterGoingBackAndGoneOnceItsBuildWorks() {
        String cause = "schema 2 needs a migration";
        Answer error = new Answer.Failed(500, cause, List.of(new Answer.Item(MOUNT, cause)));

        ledger.add(reload(ACTIVE, OLD, NEW, error));
        assertEquals(List.of(NEW), builds(ledger.open()));
        assertEquals(List.of(), ledger.past());

        ledger.add(reload(ACTIVE, NEW, OLD, RecordedCalls.DONE));
        assertEquals(List.of(), ledger.open());
        assertEquals(List.of(NEW), builds(ledger.past()));

        ledger.add(reload(ACTIVE, OLD, NEW, RecordedCalls.DONE));
        assertEquals(List.of(), ledger.open());
        assertEquals(List.of(), ledger.past());
    }

    @Test
    void aBuildThatAStandbyRedirectsIsWritingAndAMountMigratesOnTheActiveNode() {
        Answer redirect = new Answer.Failed(307, PluginErrorGuide.REDIRECTED, List.of());
        MountLocation mount = new MountLocation(Namespace.ROOT, new MountPath(MOUNT));

        ledger.add(reload(STANDBY, OLD, NEW, redirect));
        assertEquals(
                List.of(new WritingBuild(PluginType.SECRET, "docs", NEW, Set.of())),
                ledger.writing());

        ledger.add(reload(ACTIVE, OLD, NEW, RecordedCalls.DONE));
        assertEquals(
                List.of(new WritingBuild(PluginType.SECRET, "docs", NEW, Set.of(mount))),
                ledger.writing());
    }
}
