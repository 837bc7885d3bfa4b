package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import dev.reseat.vault.address.Tunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/// Runs the user's ssh as a SOCKS proxy. Their configuration decides about keys, host keys and jumps.
final class Ssh {
    private static final Duration LIMIT = Duration.ofSeconds(45);

    /// Overrides only the settings that would share, detach, silence or end the process.
    private static final List<String> OPTIONS =
            List.of(
                    "ControlPath=none",
                    "ControlMaster=no",
                    "ControlPersist=no",
                    "ClearAllForwardings=no",
                    // The forwards of the user's configuration fail in every ssh but the first.
                    "ExitOnForwardFailure=no",
                    "RemoteCommand=none",
                    "LogLevel=INFO",
                    "PermitLocalCommand=yes",
                    // Two minutes of silence are longer than a server works on a request.
                    "ServerAliveInterval=15",
                    "ServerAliveCountMax=8");

    /// Finds notes that need nothing from the user: a stored host key, and the forwards of the user's configuration.
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "Warning: Permanently added |bind \\[|channel_setup_fwd_listener|Could not request local forwarding");

    private final Programs programs;
    private final Tunnel.Ssh tunnel;
    private final Prompts prompts;
    private final SshAnswers answers;
    private final SshErrors errors;
    private final AtomicBoolean prohibited = new AtomicBoolean();

    Ssh(Programs programs, Tunnel.Ssh tunnel, Prompts prompts) {
        this.programs = programs;
        this.tunnel = tunnel;
        this.prompts = prompts;
        answers = new SshAnswers(prompts);
        errors = new SshErrors(tunnel.bastion());
    }

    LocalForward start() throws TunnelFailure {
        List<String> options = new ArrayList<>(OPTIONS);
        if (wouldDetach()) {
            options.add("ForkAfterAuthentication=no");
        }
        try (AskPass askPass = AskPass.open(programs)) {
            return start(options, askPass, freePort());
        } catch (TunnelFailure e) {
            throw e;
        } catch (IOException e) {
            throw new TunnelFailure(
                    Kind.OTHER,
                    "Reseat couldn’t prepare a local port and a temporary file for ssh.",
                    String.valueOf(e.getMessage()));
        }
    }

    private LocalForward start(List<String> options, AskPass askPass, int port)
            throws TunnelFailure {
        // ssh runs this command after it has logged in and opened its ports.
        String ready = UUID.randomUUID().toString();
        options.add("LocalCommand=echo " + ready);
        List<String> arguments =
                new ArrayList<>(List.of("-N", "-T", "-D", ProcessForward.HOST + ":" + port));
        options.forEach(option -> arguments.addAll(List.of("-o", option)));
        Process process = programs.start("ssh", to(arguments), askPass.variables(), true);
        TunnelProcess ssh = new TunnelProcess(process);
        CompletableFuture<Boolean> listening = new CompletableFuture<>();
        ssh.drain(
                process.getInputStream(),
                line -> {
                    if (line.endsWith(ready)) {
                        prohibited.set(false);
                        prompts.connected();
                        listening.complete(true);
                    } else if (line.endsWith("cannot listen to port: " + port)) {
                        listening.complete(false);
                    } else if (!listening.isDone() && !HARMLESS.matcher(line).lookingAt()) {
                        // A ProxyCommand or the bastion may ask for a login in the browser.
                        ssh.involveUser();
                        prompts.tell("ssh", line);
                    } else if (line.contains("administratively prohibited")
                            && !prohibited.getAndSet(true)) {
                        prompts.tell("ssh", errors.prohibited());
                    }
                });
        SshAnswers.Login login = answers.login(ssh::involveUser, ssh::close);
        askPass.serve(login);

        try {
            if (!ssh.await(listening, LIMIT, errors.late()).orElse(false)) {
                throw login.canceled().orElseGet(() -> errors.explain(ssh.messages()));
            }
            login.succeeded();
            Programs.endWithJvm(process);
            return new ProcessForward(ssh, port);
        } catch (TunnelFailure e) {
            ssh.close();
            throw e;
        }
    }

    /// Asks ssh for its settings, because versions before 8.7 refuse the option that prevents detaching.
    private boolean wouldDetach() throws TunnelFailure {
        Process process = programs.start("ssh", to(List.of("-G")), Map.of(), true);
        AtomicBoolean detaches = new AtomicBoolean();
        try (TunnelProcess ssh = new TunnelProcess(process)) {
            ssh.drain(
                    process.getInputStream(),
                    line ->
                            detaches.compareAndSet(
                                    false, line.equals("forkafterauthentication yes")));
            var _ = ssh.await(new CompletableFuture<>(), LIMIT, errors.late());
        }
        return detaches.get();
    }

    private List<String> to(List<String> options) {
        List<String> arguments = new ArrayList<>(options);
        tunnel.port().ifPresent(port -> arguments.addAll(List.of("-p", port.toString())));
        arguments.addAll(List.of("--", tunnel.destination()));
        return arguments;
    }

    /// ssh can't choose a port for `-D` itself.
    private static int freePort() throws IOException {
        try (ServerSocket socket =
                new ServerSocket(0, 1, InetAddress.ofLiteral(ProcessForward.HOST))) {
            return socket.getLocalPort();
        }
    }
}
