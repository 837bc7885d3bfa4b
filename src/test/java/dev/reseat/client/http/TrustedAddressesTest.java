package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;

class TrustedAddressesTest {
    private final NodeAddress typed = new NodeAddress("https://vault.example.com");
    private final NodeAddress node = new NodeAddress("https://10.0.0.1:8200");
    private final NodeAddress plain = new NodeAddress("http://10.0.0.2:8200");
    private final TrustedAddresses addresses = new TrustedAddresses(typed);

    @Test
    void theTypedAddressNeedsNoNaming() {
        assertEquals(Optional.empty(), addresses.objection(typed));
    }

    @Test
    void aNodeOnAnotherHostIsTrustedOnceTheUserHasAcceptedIt() {
        addresses.list(node);

        assertTrue(addresses.objection(node).isPresent());
        assertEquals(Set.of(node), addresses.unaccepted());

        addresses.accept(Set.of(node));

        assertEquals(Optional.empty(), addresses.objection(node));
        assertEquals(Set.of(), addresses.unaccepted());
        assertEquals(
                Optional.of(node), addresses.target(url("https://10.0.0.1:8200/v1/sys/mounts")));
    }

    /// Otherwise a reading at the same time took a standby's mounts for the cluster's.
    @Test
    void theNodesOfAListCountAllAtOnce() {
        NodeAddress entered = new NodeAddress("http://127.0.0.1:8200");
        NodeAddress active = new NodeAddress("http://127.0.0.1:8300");
        for (int i = 0; i < 1_000; i++) {
            TrustedAddresses here = new TrustedAddresses(entered);
            Thread listing = Thread.startVirtualThread(() -> here.list(active, entered));
            while (listing.isAlive()) {
                assertEquals(Set.of(), here.unaccepted());
            }
        }
    }

    @Test
    void aListedNodeOnTheEnteredHostNeedsNoQuestion() {
        NodeAddress sameHost = new NodeAddress("https://Vault.example.com:8200");
        assertTrue(addresses.objection(sameHost).isPresent());

        addresses.list(sameHost);

        assertEquals(Optional.empty(), addresses.objection(sameHost));
    }

    @Test
    void nodesOfAnEnteredLoopbackAddressNeedNoQuestionOnLoopback() {
        TrustedAddresses here = new TrustedAddresses(new NodeAddress("http://localhost:8200"));
        here.list(new NodeAddress("http://0.0.0.0:8200"));
        here.list(new NodeAddress("http://127.0.0.1:8300"));
        assertEquals(Set.of(), here.unaccepted());
    }

    /// The cluster means its own computer, where the user's may run something else on that port.
    @Test
    void behindATunnelALoopbackAddressIsAskedAbout() {
        TrustedAddresses tunnel = new TrustedAddresses(new NodeAddress("http://127.0.0.1:9200"));
        NodeAddress there = new NodeAddress("http://127.0.0.1:8200");
        tunnel.list(there);
        assertEquals(Set.of(there), tunnel.unaccepted());
    }

    @Test
    void aRemoteClusterCantSendTheTokenToThisComputer() {
        NodeAddress loopback = new NodeAddress("https://127.0.0.1:8200");
        addresses.list(loopback);
        assertTrue(addresses.objection(loopback).isPresent());
        assertEquals(Set.of(), addresses.unaccepted());
    }

    @Test
    void aMentionedAddressIsNeitherTrustedNorAskedAbout() {
        addresses.mention(node);

        assertTrue(addresses.objection(node).isPresent());
        assertEquals(Set.of(), addresses.unaccepted());
        assertEquals(Set.of(node), addresses.named());
    }

    @Test
    void anAddressBehindWhichNoPathIsAPathIsNotTakenIn() {
        for (String odd :
                List.of(
                        "https://10.0.0.1:8200?x=",
                        "https://10.0.0.1:8200/#",
                        "https://10.0.0.1:8200/a?b#c",
                        "no address")) {
            addresses.list(new NodeAddress(odd));
            assertTrue(addresses.objection(new NodeAddress(odd)).isPresent(), odd);
        }
    }

    @Test
    void aTokenNeverLeavesTls() {
        addresses.list(plain);
        addresses.accept(Set.of(plain));

        assertTrue(addresses.objection(plain).isPresent());
        assertEquals(Optional.empty(), addresses.target(url("http://10.0.0.2:8200/v1/sys/mounts")));
        assertFalse(new TrustedAddresses(plain).objection(plain).isPresent());
    }

    @Test
    void anotherPortOfTheSameHostIsAnotherServer() {
        addresses.accept(Set.of(node));

        assertEquals(
                Optional.empty(), addresses.target(url("https://10.0.0.1:8201/v1/sys/mounts")));
        assertEquals(Optional.empty(), addresses.target(url("http://10.0.0.1:8200/v1/sys/mounts")));
    }

    @Test
    void thePortThatGoesWithoutSayingIsTheSame() {
        assertEquals(
                Optional.of(typed),
                addresses.target(url("https://VAULT.example.com:443/v1/sys/mounts")));
    }

    private static HttpUrl url(String text) {
        return HttpUrl.get(text);
    }
}
