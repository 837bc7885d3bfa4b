package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

@RealServer
@RealPlugins
class ConnectionsRealTest extends ConnectionCases {
    ConnectionsRealTest() {
        super(Product.OPENBAO);
    }

    @Test
    void theServerTestsEveryMoveWhateverVerifyConnectionWas() {
        connect("one", OLD, false);

        ReloadPlan plan = move(BROKEN, "one");
        assertFalse(has(plan, Code.CONNECTIONS_UNTESTED));
        assertEquals(Map.of(), states(run(plan, Word.FAILED)));
        assertTrue(works("one"));
    }

    @Test
    void oneDatabaseThatIsOffSaysNothingAgainstItsPlugin() {
        configure("a", PLUGIN, OLD, "none", false);
        connect("b", OLD, true);
        connect("c", OLD, true);

        assertEquals(
                Map.of("a", State.CANNOT_CONNECT, "b", State.CONNECTS, "c", State.CONNECTS),
                states(run(reload(), Word.PARTIAL)));
    }

    @Test
    void moreConnectionsThanAreReadLeaveTheReloadUnconfirmed() {
        for (int i = 0; i < 260; i++) {
            server.api()
                    .post(
                            "stores/config/c" + i,
                            Map.of(
                                    "plugin_name",
                                    "postgresql-database-plugin",
                                    "connection_url",
                                    postgres.url("postgres"),
                                    "verify_connection",
                                    false))
                    .ok();
        }

        ReloadPlan plan = reload();
        assertTrue(has(plan, Code.CONNECTIONS_UNREAD));
        ReloadRun run = run(plan, Word.ACCEPTED);
        assertEquals(
                List.of("stores/ (4 connections not read)"), ConnectionResults.of(run).untold());
        assertTrue(AttentionNeeded.after(run));
    }
}
