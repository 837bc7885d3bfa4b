package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.reseat.tunnel.LocalForward;
import dev.reseat.tunnel.PodForwards;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAddressesTest {
    private final PodAddresses pods =
            new PodAddresses(
                    new Tunnel.Kubernetes("eu", "secrets", "vault-1"),
                    new NodeAddress("http://vault.secrets.svc:8200"),
                    new Listed());

    @ParameterizedTest
    @CsvSource({
        "vault-2, 10.9.9.9:8201, vault-2",
        "ip-10-0-0-5, 10.0.0.5:8201, vault-0",
        "ip-10-0-0-6, [fd00::6]:8201, vault-1",
        "vault-1, 10.0.0.5:8201, vault-0",
        "worker-7, 10.9.9.9:8201, vault-1",
        "worker-8, vault-2.vault-internal:8201, vault-2",
        "transit-0, transit-0.transit-internal:8201, ''",
        "vault-1-0, 10.9.9.9:8201, ''"
    })
    void findsThePodOfANodeInItsOwnStatefulSet(String hostname, String clusterAddress, String pod) {
        assertEquals(
                pod,
                pods.of(hostname, clusterAddress).flatMap(Tunnel.Kubernetes::podAt).orElse(""));
    }

    @Test
    void noAddressLeadsToAPodOfAnotherStatefulSet() throws TunnelFailure {
        assertEquals("vault-2", pods.at("vault-2.secrets.pod"));
        assertThrows(TunnelFailure.class, () -> pods.at("transit-0.secrets.pod"));
    }

    private static final class Listed implements PodForwards {
        @Override
        public List<String> pods() {
            return List.of("vault-1", "vault-0");
        }

        @Override
        public Optional<String> podOn(String host) {
            return Optional.ofNullable(
                    Map.of("10.0.0.5", "vault-0", "fd00::6", "vault-1", "worker-7", "vault-1")
                            .get(host));
        }

        @Override
        public InetSocketAddress shared(String pod) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LocalForward own(String pod) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void retry() {}

        @Override
        public void close() {}
    }
}
