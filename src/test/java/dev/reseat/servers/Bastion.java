package dev.reseat.servers;

import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A real sshd on loopback, and a user whose real ssh knows it as `bastion`. All keys and settings are in its folder.
///
/// Only it can resolve the names that the nodes of [#cluster] announce. They lead to loopback.
public final class Bastion implements AutoCloseable {
    public static final Tunnel.Ssh TUNNEL = new Tunnel.Ssh("bastion");

    private final Path folder;
    private final UserPrograms user;
    private final int port = LoopbackPorts.one();
    private @Nullable Process process;

    private Bastion(Path folder) {
        this.folder = folder;
        user = new UserPrograms(folder.resolve("home"));
    }

    /// Starts with a known host key and a user's key without passphrase. Aborts the test if a tool is missing, or fails it
    /// under `RESEAT_CI=true`.
    ///
    /// @param name of its folder in `target/servers`
    public static Bastion start(String name) {
        Tool.SSH.require();
        Unshare.require();
        Bastion bastion = new Bastion(ServerFolder.fresh(name).path());
        bastion.prepare();
        bastion.comeBack();
        return bastion;
    }

    /// Starts three nodes with TLS that only a bastion reaches, each at [ServerNode#announced]; see [NodeCertificate].
    public static RaftCluster cluster(String name, ServerBinary binary) {
        Unshare.require();
        return RaftCluster.start(name, binary, "", RaftCluster.Layout.MACHINES);
    }

    private void prepare() {
        Folders.write(
                folder.resolve("hosts"),
                IntStream.range(0, 3)
                        .mapToObj(i -> " vault-" + i + NodeCertificate.DOMAIN)
                        .collect(Collectors.joining("", "127.0.0.1 localhost", "\n")));
        Folders.write(
                folder.resolve("sshd_config"),
                """
                ListenAddress 127.0.0.1:%2$d
                HostKey "%1$s/host"
                AuthorizedKeysFile "%1$s/authorized_keys"
                PidFile none
                StrictModes no
                UsePAM no
                AuthenticationMethods publickey
                PermitTTY no
                ForceCommand /bin/false
                """
                        .formatted(folder, port));
        Folders.write(
                folder.resolve("known_hosts"), "[127.0.0.1]:" + port + " " + newKey("host", ""));
        useKeyWith("");
        configure("");
        // ssh finds its configuration by the system's list of users, not by HOME.
        user.install("ssh", "exec /usr/bin/ssh -F '" + folder.resolve("ssh_config") + "' \"$@\"");
    }

    public UserPrograms user() {
        return user;
    }

    public int port() {
        return port;
    }

    /// Writes the user's SSH configuration, with these lines first.
    public void configure(String lines) {
        Folders.write(
                folder.resolve("ssh_config"),
                """
                %3$s
                Host bastion
                  Port %2$d
                Host *
                  HostName 127.0.0.1
                  IdentityFile "%1$s/user"
                  IdentitiesOnly yes
                  IdentityAgent none
                  UserKnownHostsFile "%1$s/known_hosts"
                  GlobalKnownHostsFile /dev/null
                """
                        .formatted(folder, port, lines));
    }

    /// Gives the user a new key that the bastion accepts.
    public void useKeyWith(String passphrase) {
        Folders.write(folder.resolve("authorized_keys"), newKey("user", passphrase));
    }

    public void forbidForwards() {
        Path keys = folder.resolve("authorized_keys");
        Folders.write(keys, "no-port-forwarding " + Folders.read(keys));
    }

    public void refuseUser() {
        Folders.write(folder.resolve("authorized_keys"), "");
    }

    public void forgetHostKey() {
        Folders.write(folder.resolve("known_hosts"), "");
    }

    public void changeHostKey() {
        goAway();
        var _ = newKey("host", "");
        comeBack();
    }

    /// Returns the number of successful logins so far.
    public long logins() {
        return log().lines().filter(line -> line.contains("Accepted publickey")).count();
    }

    private String log() {
        return Folders.read(folder.resolve("sshd.log"));
    }

    /// Returns the public key.
    private String newKey(String name, String passphrase) {
        Path key = folder.resolve(name);
        try {
            Files.deleteIfExists(key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ToolRun run =
                ToolRun.of(
                        List.of(
                                "ssh-keygen",
                                "-q",
                                "-t",
                                "ed25519",
                                "-a",
                                "1",
                                "-N",
                                passphrase,
                                "-f",
                                key.toString()),
                        Map.of(),
                        Await.PATIENCE);
        if (run.exit() != 0) {
            throw new IllegalStateException("ssh-keygen: " + run.lastWords());
        }
        return Folders.read(folder.resolve(name + ".pub"));
    }

    /// Starts sshd on its port, unless it runs.
    public synchronized void comeBack() {
        if (process != null) {
            return;
        }
        int before = log().length();
        List<String> command = new ArrayList<>(Unshare.hosts(folder.resolve("hosts")));
        // Root's sshd needs an empty folder, which it gets in its own /run. It ends with this JVM's
        // pipe.
        String run =
                Unshare.root() ? "mount -t tmpfs -o mode=755 none /run && mkdir /run/sshd; " : "";
        command.addAll(
                List.of(
                        "sh",
                        "-c",
                        run + "/usr/sbin/sshd -D -e -f \"$0\" & read -r _; kill $!",
                        folder.resolve("sshd_config").toString()));
        try {
            process =
                    TestProcess.builder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(
                                    ProcessBuilder.Redirect.appendTo(
                                            folder.resolve("sshd.log").toFile()))
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.until(
                "sshd listens; see " + folder,
                () -> log().indexOf("Server listening", before) >= 0);
    }

    /// Ends sshd with all its connections.
    public synchronized void goAway() {
        if (process != null) {
            process.descendants().toList().reversed().forEach(ProcessHandle::destroyForcibly);
            var _ = process.destroyForcibly().onExit().join();
            Await.until("the port of sshd is free", () -> LoopbackPorts.isFree(port));
            process = null;
        }
    }

    @Override
    public void close() {
        goAway();
    }
}
