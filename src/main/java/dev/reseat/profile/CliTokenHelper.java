package dev.reseat.profile;

import dev.reseat.text.TextFile;
import dev.reseat.tunnel.ChildProcesses;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the token helper from `~/.bao` or `~/.vault` as the CLIs do, with `get` or `store` as its only argument.
///
/// @param command path of the program
/// @param environment its variables
record CliTokenHelper(String command, Map<String, String> environment) implements TokenHelper {
    /// The setting in HCL, or in JSON, which HCL includes.
    private static final Pattern SETTING =
            Pattern.compile(
                    "(?m)(?:^|[{,])\\s*\"?token_helper\"?\\s*[=:]\\s*\"((?:[^\"\\\\]|\\\\.)*)\"");

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(#|//).*$|(?s:/\\*.*?\\*/)");

    /// Long enough for a helper that asks the user to unlock a keychain.
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /// Finds the helper in the CLIs' configuration. Runs nothing.
    ///
    /// @throws IOException if a configuration can't be read, so that nobody knows which helper it has; the message is a sentence
    static Optional<TokenHelper> find(Map<String, String> environment, Path home)
            throws IOException {
        List<String> files =
                List.of(
                        environment.getOrDefault("BAO_CONFIG_PATH", ""),
                        environment.getOrDefault("VAULT_CONFIG_PATH", ""),
                        home.resolve(".bao").toString(),
                        home.resolve(".vault").toString());
        for (String file : files) {
            Optional<TokenHelper> found = file.isBlank() ? Optional.empty() : in(file, environment);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<TokenHelper> in(String file, Map<String, String> environment)
            throws IOException {
        try {
            Path path = Path.of(file);
            if (!Files.isRegularFile(path)) {
                return Optional.empty();
            }
            String settings = TextFile.decodeSettings(TextFile.bytes(path));
            String text = COMMENT.matcher(settings).replaceAll("");
            Matcher setting = SETTING.matcher(text);
            if (setting.find()) {
                String command = setting.group(1).replaceAll("\\\\(.)", "$1");
                if (!TextFile.whole(command)) {
                    throw new IOException(
                            "its token_helper has an unreadable character, so save it in UTF-8");
                }
                return command.isBlank()
                        ? Optional.empty()
                        : Optional.of(new CliTokenHelper(command, environment));
            }
            if (text.contains("token_helper")) {
                throw new IOException("its token_helper must be a text in quotes");
            }
            return Optional.empty();
        } catch (InvalidPathException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException(
                    "Reseat uses no token helper and no token file, because %s can’t be read: %s."
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    @Override
    public Token get(NodeAddress server) throws IOException {
        Token token = new Token(run("get", server, ""));
        if (!TextFile.whole(token.reveal())) {
            throw new IOException("its answer isn’t in UTF-8");
        }
        return token;
    }

    @Override
    public void store(NodeAddress server, Token token) throws IOException {
        var _ = run("store", server, token.reveal());
    }

    /// Leaves out the variables, which can hold a token.
    @Override
    public String toString() {
        return command;
    }

    /// @param input what it reads from its standard input, because others can see the arguments of a process
    /// @return what it has written
    private String run(String action, NodeAddress server, String input) throws IOException {
        ProcessBuilder builder = ChildProcesses.builder(List.of(command, action), environment);
        builder.environment().put("VAULT_ADDR", server.value());
        builder.environment().put("BAO_ADDR", server.value());
        builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        Process helper = ChildProcesses.start(builder);
        try {
            try (OutputStream to = helper.getOutputStream()) {
                to.write(input.getBytes(StandardCharsets.UTF_8));
            }
            if (!helper.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("it didn’t answer within a minute");
            }
            if (helper.exitValue() != 0) {
                throw new IOException("it ended with code " + helper.exitValue());
            }
            return TextFile.decode(helper.getInputStream().readAllBytes());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        } finally {
            helper.destroy();
        }
    }
}
