package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeServices;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterMemoryTest {
    private static final NodeAddress FORWARD = new NodeAddress("http://127.0.0.1:8200");
    private static final NodeAddress NODE = new NodeAddress("https://bao-1.invalid:8200");
    private static final MountPath MOUNT = MountPath.auth("corp");
    private static final Optional<TestRead> READ = TestRead.of(MOUNT, "auth/corp/config");

    private final TextStore store = FakeServices.preferences();

    private ClusterMemory met(String id, NodeAddress at) {
        return ClusterMemory.met(store, new ClusterIdentity(id, ""), at);
    }

    @Test
    void answersFollowTheClusterAndNotTheAddress() {
        met("staging", FORWARD).accept(List.of(NODE));
        met("staging", FORWARD).keepTestRead(Namespace.ROOT, MOUNT, READ);

        assertEquals(Set.of(NODE), met("staging", NODE).accepted());
        assertEquals(READ, met("staging", NODE).testRead(Namespace.ROOT, MOUNT));
        assertEquals(Set.of(), met("prod", FORWARD).accepted());
        assertEquals(Optional.empty(), met("prod", FORWARD).testRead(Namespace.ROOT, MOUNT));
    }

    @Test
    void valuesOfEarlierReleasesBelongToTheFirstClusterAtTheirAddress() {
        store.keep("accepted nodes http://127.0.0.1:8200", NODE.value());
        store.keep("local http://127.0.0.1:8200", NODE.value());
        store.keep("test read http://127.0.0.1:8200  auth/corp/", "auth/corp/config");

        ClusterMemory first = met("staging", FORWARD);

        assertEquals(Set.of(), met("prod", FORWARD).accepted());
        assertEquals(Set.of(NODE), first.accepted());
        assertEquals(Set.of(NODE), first.ownNodes());
        assertEquals(READ, first.testRead(Namespace.ROOT, MOUNT));
        first.keepTestRead(Namespace.ROOT, MOUNT, Optional.empty());
        assertEquals(Optional.empty(), first.testRead(Namespace.ROOT, MOUNT));
    }

    @Test
    void aNodesAddressReachesNeitherAnotherClusterNorARestoredCopy() {
        met("prod", FORWARD).giveAddress("bao-1", Optional.of(NODE));

        assertEquals(Map.of("bao-1", NODE), met("prod", FORWARD).given());
        assertEquals(Map.of(), met("staging", FORWARD).given());
        assertEquals(Map.of(), met("prod", new NodeAddress("https://copy.invalid")).given());
        met("prod", FORWARD).giveAddress("bao-1", Optional.empty());
        assertEquals(Map.of(), met("prod", FORWARD).given());
    }
}
