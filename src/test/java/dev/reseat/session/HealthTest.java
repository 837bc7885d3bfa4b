package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Only a standby of OpenBao 2.7 crashes on a write to a mount that is down.
class HealthTest {
    private static Optional<String> warningIfDownOn(String node, ServerTraits traits) {
        var down = Example.running(node, "", "docs/", Plans.NEW).withDown("no route");
        var mounts = List.of(Example.mount("docs/", "docs", Plans.NEW));
        Assessment now =
                Assessment.of(
                        Example.snapshot(traits, mounts, Plans.ROWS)
                                .withExternal(Example.known(Example.external(down))));
        assertEquals(1, now.down());
        return new Health(now).writeWarning();
    }

    @Test
    void aMountThatIsDownOnAStandbyOfOpenBaoMustNotBeWrittenTo() {
        assertEquals(
                Optional.of("Don’t write to a mount that is down. That can crash bao-2."),
                warningIfDownOn("bao-2", Example.BAO_2_7));
    }

    @Test
    void theActiveNodeSurvivesSuchAWrite() {
        assertEquals(Optional.empty(), warningIfDownOn("bao-0", Example.BAO_2_7));
    }

    @Test
    void aStandbyOfVaultSurvivesIt() {
        assertEquals(Optional.empty(), warningIfDownOn("bao-2", Example.VAULT_1_20));
    }
}
