package dev.reseat.tunnel;

import static dev.reseat.tunnel.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import dev.reseat.servers.Bastion;
import dev.reseat.tunnel.TunnelFailure.Kind;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real ssh against a real sshd, with a node that echoes.
@Tag("real")
class SshRealTest {
    private final Bastion bastion = Bastion.start("SshRealTest");
    private final Tunnels tunnels = bastion.user().tunnels();
    private final Echo node = new Echo("node");

    SshRealTest() throws IOException {}

    @AfterEach
    void leavesNoProcess() throws IOException {
        try (bastion;
                node) {
            bastion.user().awaitNoneRunning();
        }
    }

    private SshProxy open(Prompts prompts) throws TunnelFailure {
        return tunnels.open(Bastion.TUNNEL, prompts);
    }

    private void assertCarries(InetSocketAddress socks) throws IOException {
        try (Socket socket = node.through(socks)) {
            assertEquals("node here", Echo.ask(socket, "here"));
        }
    }

    @Test
    void takesUserHostAndPort() throws IOException {
        String typed = System.getProperty("user.name") + "@127.0.0.1:" + bastion.port();
        try (SshProxy proxy = tunnels.open(new Tunnel.Ssh(typed), Prompts.NONE)) {
            assertCarries(proxy.shared());
        }
    }

    @Test
    void anOwnForwardHasItsOwnConnectionWhateverTheConfigurationShares(@TempDir Path sockets)
            throws IOException {
        bastion.configure(
                """
                ControlMaster auto
                ControlPath %1$s/master
                ControlPersist 60
                ForkAfterAuthentication yes
                ExitOnForwardFailure yes
                LocalForward %1$s/forward 127.0.0.1:%2$d
                RemoteCommand tmux
                RequestTTY force
                LogLevel QUIET
                """
                        .formatted(sockets, node.port()));
        SshProxy proxy = open(Prompts.NONE);
        ProcessHandle shared = bastion.user().running("ssh", "-D").getFirst();
        try (LocalForward forward = proxy.own();
                Socket request = node.through(forward.local())) {
            assertEquals(2, bastion.logins());

            shared.destroyForcibly();
            proxy.close();

            assertEquals("node answered", Echo.ask(request, "answered"));
        }
    }

    @Test
    void anOwnForwardOutlivesTheProxyAlsoThroughASharedJump(@TempDir Path sockets)
            throws IOException {
        bastion.configure(
                """
                Host bastion
                  ProxyCommand ssh -W %%h:%%p jump
                Host jump
                  Port %d
                  ControlMaster auto
                  ControlPath %s/master
                """
                        .formatted(bastion.port(), sockets));
        SshProxy proxy = open(Prompts.NONE);
        try (LocalForward forward = proxy.own();
                Socket request = node.through(forward.local())) {
            proxy.close();

            assertEquals("node answered", Echo.ask(request, "answered"));
        }
    }

    @Test
    void asksAboutAnUnknownHostKeyAndRefusesAChangedOne() throws IOException {
        bastion.forgetHostKey();
        assertFails(
                Kind.HOST_KEY,
                "The bastion’s host key is unknown and wasn’t accepted.",
                () -> open(Prompts.NONE));
        assertFails(
                Kind.HOST_KEY,
                "The host key of bastion is unknown and wasn’t accepted.",
                () -> open(new Answers("no")));
        assertEquals(0, bastion.logins());

        Answers user = new Answers("yes");
        try (SshProxy proxy = open(user);
                LocalForward forward = proxy.own()) {
            assertCarries(forward.local());
        }
        assertEquals(1, user.asked.size());
        assertFalse(user.asked.getFirst().secret());
        assertTrue(user.asked.getFirst().text().contains("SHA256:"), user.asked::toString);

        bastion.changeHostKey();
        Answers willing = new Answers("yes");
        assertFails(
                Kind.HOST_KEY,
                "The host key of bastion has changed, so ask its administrator before you correct known_hosts.",
                () -> open(willing));
        assertEquals(List.of(), willing.asked);
    }

    @Test
    void asksForAPassphraseUntilItIsRightAndThenNoMore() throws IOException {
        String passphrase = "it's $(a) \"word\" \\n";
        bastion.useKeyWith(passphrase);
        assertFails(
                Kind.CANCELED,
                "ssh asked a question that got no answer.",
                () -> open(Prompts.NONE));

        Answers user = new Answers("wrong", passphrase);
        try (SshProxy proxy = open(user);
                LocalForward forward = proxy.own()) {
            assertCarries(forward.local());
            assertFalse(bastion.user().visible().contains("it's"));
        }
        assertEquals(
                List.of(true, true), user.asked.stream().map(Answers.Question::secret).toList());
        assertEquals(List.of(), user.told);
    }

    @Test
    void returnsWithTheBastion() throws IOException {
        try (SshProxy proxy = open(Prompts.NONE)) {
            bastion.goAway();
            bastion.user().awaitNoneRunning();
            assertFails(
                    Kind.UNREACHABLE,
                    "ssh can’t reach bastion, so check the port and your network or VPN.",
                    proxy::shared);

            bastion.comeBack();
            assertCarries(proxy.shared());
        }
    }

    @Test
    void saysOnceThatTheBastionForbidsForwards() throws IOException {
        bastion.forbidForwards();
        Answers user = new Answers();
        try (SshProxy proxy = open(user)) {
            assertThrows(IOException.class, () -> node.through(proxy.shared()));
            assertThrows(IOException.class, () -> node.through(proxy.shared()));
            Await.until("ssh has said why", () -> !user.told.isEmpty());
        }
        assertEquals(
                List.of(
                        "bastion doesn’t forward to a node, so ask its administrator about AllowTcpForwarding and PermitOpen."),
                user.told);
    }

    @Test
    void saysThatTheLoginWasRefused() {
        bastion.refuseUser();

        assertFails(
                Kind.LOGIN,
                "bastion refused your SSH login, so check your user name, key or agent.",
                () -> open(Prompts.NONE));
    }
}
