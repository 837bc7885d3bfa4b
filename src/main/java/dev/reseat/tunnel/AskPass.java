package dev.reseat.tunnel;

import dev.reseat.text.ShellWords;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Receives the questions of one ssh while it logs in. ssh starts [AskPassProgram], which calls this loopback port.
///
/// Only a caller with the key gets an answer. The key is in ssh's environment, which other users can't read.
final class AskPass implements AutoCloseable {
    private static final int CALLER_LIMIT_MILLIS = 10_000;

    private final ServerSocket socket;
    private final @Nullable Path script;
    private final String key = UUID.randomUUID().toString();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private AskPass(ServerSocket socket, @Nullable Path script) {
        this.socket = socket;
        this.script = script;
    }

    static AskPass open(Programs programs) throws IOException {
        ServerSocket socket = new ServerSocket(0, 8, InetAddress.ofLiteral(ProcessForward.HOST));
        try {
            return new AskPass(socket, Programs.WINDOWS ? null : script(programs));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// `SSH_ASKPASS` takes no arguments, so Unix needs a script. It holds no secret.
    private static Path script(Programs programs) throws IOException {
        // Hardened systems forbid programs in /tmp.
        Path folder =
                programs.variable("XDG_RUNTIME_DIR")
                        .map(Path::of)
                        .filter(Files::isWritable)
                        .orElse(Path.of(System.getProperty("java.io.tmpdir")));
        Path script =
                Files.createTempFile(
                        folder,
                        "reseat-askpass",
                        "",
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        String command =
                javaCommand().stream()
                        .map(ShellWords::posixQuoted)
                        .collect(Collectors.joining(" "));
        return Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
    }

    private static List<String> javaCommand() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // A warning of the JVM on standard output would become part of the answer.
        command.addAll(
                List.of(
                        "-Xlog:disable",
                        "-XX:+DisplayVMOutputToStderr",
                        "-XX:TieredStopAtLevel=1"));
        Module module = AskPassProgram.class.getModule();
        String main = AskPassProgram.class.getName();
        if (module.isNamed()) {
            Optional.ofNullable(System.getProperty("jdk.module.path"))
                    .ifPresent(path -> command.addAll(List.of("-p", path)));
            command.addAll(List.of("-m", module.getName() + "/" + main));
        } else {
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        }
        return command;
    }

    /// Returns the variables for ssh. On Windows it starts Reseat's launcher, because a batch file would run the bastion's text.
    Map<String, String> variables() {
        String program =
                script != null ? script.toString() : System.getProperty("jpackage.app-path", "NUL");
        return Map.of(
                "SSH_ASKPASS",
                program,
                "SSH_ASKPASS_REQUIRE",
                "force",
                AskPassProgram.VARIABLE,
                socket.getLocalPort() + " " + key);
    }

    void serve(Prompts prompts) {
        threads.execute(() -> {
            try {
                while (true) {
                    Socket caller = socket.accept();
                    threads.execute(() -> answer(caller, prompts));
                }
            } catch (IOException | RejectedExecutionException _) {
                // The login has ended.
            }
        });
    }

    private void answer(Socket caller, Prompts prompts) {
        try (caller) {
            caller.setSoTimeout(CALLER_LIMIT_MILLIS);
            DataInputStream in = new DataInputStream(caller.getInputStream());
            if (!MessageDigest.isEqual(
                    in.readUTF().getBytes(StandardCharsets.UTF_8),
                    key.getBytes(StandardCharsets.UTF_8))) {
                return;
            }
            String hint = in.readUTF();
            String question = TunnelProcess.plain(in.readUTF());
            if (hint.equals("none")) {
                prompts.tell("ssh", question);
                return;
            }
            // Only the offered answers tell a question about a host key from a password.
            boolean secret =
                    !hint.equals("confirm") && !question.matches("(?s).*(\\(yes/no|'yes').*");
            Optional<String> answer = prompts.ask(question, secret);
            if (answer.isPresent()) {
                new DataOutputStream(caller.getOutputStream()).writeUTF(answer.get());
            }
        } catch (IOException _) {
            // ssh gets no answer, and says so.
        }
    }

    /// Withdraws an open question by interrupting its thread.
    @Override
    public void close() {
        threads.shutdownNow();
        try (socket) {
            if (script != null) {
                Files.deleteIfExists(script);
            }
        } catch (IOException e) {
            System.getLogger(AskPass.class.getName())
                    .log(System.Logger.Level.WARNING, "the script for ssh wasn't removed", e);
        }
    }
}
