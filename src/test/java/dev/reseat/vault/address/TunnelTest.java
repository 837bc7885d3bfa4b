package dev.reseat.vault.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TunnelTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "arn:aws:eks:eu-west-1:1:cluster/prod",
                "admin@prod",
                "default/api-example:6443/kube:admin",
                "Büro 2"
            })
    void contextsOfTheUsualToolsAreAllowed(String context) {
        assertEquals(
                Optional.empty(), new Tunnel.Kubernetes(context, "vault", "vault-0").problem());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "-v", "--help", " -v", "a\nb", "a\"b", "a\\", "a\0"})
    void noNameCanBeAnOption(String name) {
        assertTrue(new Tunnel.Kubernetes(name, "vault", "vault-0").problem().isPresent());
        assertTrue(new Tunnel.Kubernetes("staging", name, "vault-0").problem().isPresent());
        assertTrue(new Tunnel.Kubernetes("staging", "vault", name).problem().isPresent());
        assertTrue(new Tunnel.Ssh(name).problem().isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "me@-v", "a b", "a;b", "$(a)", "`a`@b", "%h", "a:0", "a:65536", "a:", "ssh://a",
                "a\n"
            })
    void aBastionHoldsNothingThatAShellReads(String bastion) {
        assertTrue(new Tunnel.Ssh(bastion).problem().isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        "jump_1,jump_1,0",
        "me@corp.example@jump.example:2222,me@corp.example@jump.example,2222",
        "me@[::1]:22,me@::1,22"
    })
    void aBastionIsSplitForSsh(String bastion, String destination, int port) {
        Tunnel.Ssh ssh = new Tunnel.Ssh(bastion);

        assertEquals(Optional.empty(), ssh.problem());
        assertEquals(destination, ssh.destination());
        assertEquals(port, ssh.port().orElse(0));
    }
}
