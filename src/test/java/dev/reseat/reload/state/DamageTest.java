package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.state.Damage.Part;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamageTest {
    private static DownMount down(String namespace, String path, String node) {
        MountLocation mount = new MountLocation(new Namespace(namespace), new MountPath(path));
        return new DownMount(mount, node, "backend is nil");
    }

    /// The first of three mounts was reloaded.
    private static RecordedCalls begun() {
        return new RecordedCalls(Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 3))
                .read(OLD)
                .step(0, DONE);
    }

    @Test
    void everythingThatIsDownCountsOnceNamedInThePlanOrNot() {
        Damage damage =
                Damage.of(
                        begun().probed(0, 2, DOWN)
                                .surveyed(
                                        down("team-a", "docs-0/", "bao-2"),
                                        down("", "docs-1/", "bao-2"),
                                        down("", "docs-0/", "bao-2"))
                                .run());

        assertEquals("3 mounts are down on bao-2", damage.sentence(Namespace.ROOT));
        assertEquals(
                List.of(Part.RELOADED, Part.NOT_REQUESTED, Part.NOT_PLANNED),
                damage.places().stream().map(Damage.Place::part).toList());
    }

    @Test
    void aLaterCheckReplacesAllThatWasFoundBefore() {
        RecordedCalls run = begun().probed(0, 1, DOWN).probed(0, 2, DOWN);
        assertEquals("docs-0/ is down on 2 nodes", sentence(run));
        assertEquals(
                "docs-0/ is down on bao-1",
                sentence(run.checkedAgain(down("", "docs-0/", "bao-1"))));
        assertTrue(Damage.of(run.checkedAgain().run()).none());
    }

    private static String sentence(RecordedCalls run) {
        return Damage.of(run.run()).sentence(Namespace.ROOT);
    }
}
