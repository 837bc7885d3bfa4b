package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NamespaceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Namespaces of a real server: `team1` with `blue` in it, `team2`, and `locked`, which an administrator has locked.
@RealServer
class NamespacesRealTest {
    @AutoClose private static DevServer server;

    @BeforeAll
    static void start() {
        server = DevServer.start("namespaces-test");
        server.api().put("sys/namespaces/team1", Map.of()).ok();
        server.api().in("team1").put("sys/namespaces/blue", Map.of()).ok();
        server.api().put("sys/namespaces/team2", Map.of()).ok();
        server.api().put("sys/namespaces/locked", Map.of()).ok();
        server.api().post("sys/namespaces/api-lock/lock/locked", Map.of()).ok();
        new ServerSetUp(server.api().in("team1")).mountBuiltin("pay", "kv");
        new ServerSetUp(server.api().in("team1/blue")).mountBuiltin("deep", "pki");
    }

    @Test
    void rootSeesTheWholeTreeAndThatOneIsLocked() {
        try (Operator operator = at(server.rootToken())) {
            NamespaceTree tree = Operator.known(operator.cluster().namespaces());

            assertEquals(List.of("locked", "team1", "team1/blue", "team2"), paths(tree));
            assertTrue(tree.below().getFirst().locked());
            assertEquals(
                    List.of("locked"),
                    tree.closed().stream().map(c -> c.namespace().path()).toList());
            assertTrue(tree.closed().getFirst().why().words().contains("locked"), tree::toString);
        }
    }

    @Test
    void anotherNamespaceIsReadOverTheSameSignIn() {
        try (Operator operator = at(server.rootToken())) {
            Cluster blue = operator.cluster().in(new Namespace("team1/blue"));
            AtomicReference<ClusterSnapshot> last = new AtomicReference<>();
            blue.read(last::set);

            assertEquals("team1/blue", last.get().namespace().path());
            assertEquals(
                    List.of("cubbyhole/", "deep/", "identity/", "sys/"),
                    mounts(last.get().secrets()));
            assertEquals(1, Operator.known(last.get().nodes()).size());
            assertTrue(Operator.known(last.get().catalog()).plugins().size() > 10);
        }
    }

    @Test
    void allAreReadAllAndSaysWhatIsClosed() {
        try (Operator operator = at(server.rootToken())) {
            AllNamespaces all = all(operator.cluster());

            assertEquals(
                    List.of("", "locked", "team1", "team1/blue", "team2"),
                    all.namespaces().stream().map(s -> s.namespace().path()).toList());
            assertTrue(mounts(all.namespaces().get(2).secrets()).contains("pay/"));
            assertTrue(mounts(all.namespaces().get(3).secrets()).contains("deep/"));
            assertInstanceOf(Part.Unreadable.class, all.namespaces().get(1).secrets());
        }
    }

    @Test
    void aWeakTokenIsShownTheNamespacesThatItsPoliciesReachInto() {
        String token = Tokens.reading(server.api(), "team1/sys/mounts");
        try (Operator operator = at(token)) {
            NamespaceTree tree = Operator.known(operator.cluster().namespaces());

            assertEquals(List.of("team1"), paths(tree));
            assertEquals(
                    List.of(
                            "the token lacks list on sys/namespaces",
                            "the token lacks list on team1/sys/namespaces"),
                    tree.closed().stream().map(c -> c.why().brief()).toList());
            AllNamespaces all = all(operator.cluster());
            assertTrue(mounts(all.namespaces().getLast().secrets()).contains("pay/"));
        }
    }

    @Test
    void aTokenWithoutAnyIsToldWhatItLacks() {
        try (Operator operator = at(Tokens.with(server.api(), "nothing", ""))) {
            Part.Unreadable<?> none =
                    assertInstanceOf(Part.Unreadable.class, operator.cluster().namespaces());

            assertEquals("the token lacks list on sys/namespaces", none.why().brief());
        }
    }

    private static AllNamespaces all(Cluster cluster) {
        List<AllNamespaces> seen = new ArrayList<>();
        cluster.readAllNamespaces(seen::add, () -> false);
        return seen.getLast();
    }

    private static List<String> paths(NamespaceTree tree) {
        return tree.below().stream().map(c -> c.namespace().path()).toList();
    }

    private static List<String> mounts(Part<List<Mount>> part) {
        return Operator.known(part).stream().map(m -> m.path().value()).toList();
    }

    private static Operator at(String token) {
        return Operator.at(server.node().address(), token);
    }
}
