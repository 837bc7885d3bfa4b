package dev.reseat.profile;

import dev.reseat.client.tls.Trust;
import dev.reseat.text.TextFile;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the variables that the servers' CLIs use. As in these, `BAO_X` overrides `VAULT_X` even if it is empty, and both
/// share the token file. The administrator's [Defaults] fill the gaps.
public final class EnvironmentReader {
    private static final int LARGEST_TOKEN = 16 * 1024;

    private final Map<String, String> environment;
    private final Map<String, String> ofHelper;
    private final Path home;
    private final Defaults defaults;
    private final Path certificateFolder;
    private volatile String trouble = "";

    /// @param certificateFolder a folder for certificates that only a variable has
    public EnvironmentReader(
            Map<String, String> environment, Path home, Defaults defaults, Path certificateFolder) {
        this(environment, environment, home, defaults, certificateFolder);
    }

    /// @param environment has a command's options in place of their variables
    /// @param ofHelper the unchanged variables, because a token helper can store tokens by them
    public EnvironmentReader(
            Map<String, String> environment,
            Map<String, String> ofHelper,
            Path home,
            Defaults defaults,
            Path certificateFolder) {
        this.ofHelper = ofHelper;
        this.certificateFolder = certificateFolder;
        this.environment = environment;
        this.home = home;
        this.defaults = defaults;
    }

    public OfferedSettings read() {
        Sourced<String> address = address(environment);
        Sourced<String> namespace = namespace(environment);
        Sourced<String> file = variable("CACERT");
        trouble = "";
        // In the order of the CLIs.
        Sourced<String> ca =
                Stream.of(file, certificates(), variable("CAPATH"))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        Optional<TokenHelper> helper = Optional.empty();
        Sourced<String> set = variable("TOKEN");
        Sourced<Token> token =
                set == null ? null : new Sourced<>(new Token(set.value()), set.from());
        try {
            helper = CliTokenHelper.find(ofHelper, home);
            // With a helper, the CLIs don't read the file, which may have another cluster's token.
            token = token != null || helper.isPresent() ? token : fileToken();
        } catch (IOException e) {
            if (token == null) {
                complain(String.valueOf(e.getMessage()));
            }
        }
        return new OfferedSettings(
                address != null ? address : usual("address"),
                token,
                // A default namespace only applies to the server that it was defined with.
                namespace != null || address != null ? namespace : usual("namespace"),
                ca != null ? ca : usual("cacert"),
                variable("CLIENT_CERT"),
                variable("CLIENT_KEY"),
                variable("TLS_SERVER_NAME"),
                helper.orElse(null),
                variable("MFA"),
                headers());
    }

    private @Nullable Sourced<ExtraHeaders> headers() {
        Sourced<String> set = variable("HEADERS");
        if (set == null) {
            return null;
        }
        try {
            return new Sourced<>(HeadersText.parse(set.value()), set.from());
        } catch (IllegalArgumentException e) {
            complain("%s isn’t used: %s.".formatted(set.from(), e.getMessage()));
            return null;
        }
    }

    private void complain(String sentence) {
        trouble = (trouble + " " + sentence).strip();
    }

    /// Keeps the certificates of `CACERT_BYTES` in a file, so that saved connections can use them too. Leaves out a private key,
    /// which must not reach the disk.
    private @Nullable Sourced<String> certificates() {
        Sourced<String> set = variable("CACERT_BYTES");
        if (set == null) {
            return null;
        }
        try {
            String text = Trust.in(set.value(), set.from()).pem();
            Path file = certificateFolder.resolve(sha256(text) + ".pem");
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                Files.createDirectories(certificateFolder);
                Files.writeString(file, text);
            }
            return new Sourced<>(file.toString(), set.from());
        } catch (FileSystemException e) {
            complain(
                    "%s isn’t used: %s can’t be written. Name another folder with --data DIR."
                            .formatted(set.from(), certificateFolder));
        } catch (IOException e) {
            complain(e.getMessage() + ".");
        }
        return null;
    }

    /// Names a file by its content, so that nobody trusts another certificate than the one that was meant.
    private static String sha256(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /// A local agent takes precedence over the server, as in the CLIs.
    public static @Nullable Sourced<String> address(Map<String, String> environment) {
        Sourced<String> agent = variable(environment, "AGENT_ADDR");
        return agent != null ? agent : variable(environment, "ADDR");
    }

    /// An address that was copied from the browser can name one too.
    public static @Nullable Sourced<String> namespace(Map<String, String> environment) {
        Sourced<String> set = variable(environment, "NAMESPACE");
        Sourced<String> address = address(environment);
        String open = address == null ? "" : ServerAddress.namespaceIn(address.value());
        return set != null || address == null || open.isEmpty()
                ? set
                : new Sourced<>(open, address.from());
    }

    private @Nullable Sourced<String> usual(String name) {
        String value = defaults.values().get(name);
        return value == null ? null : new Sourced<>(value, "defaults: " + name);
    }

    /// Returns why the last reading left out a token, as a sentence; empty if it didn't.
    public String trouble() {
        return trouble;
    }

    /// @throws IOException if there is something else than a token; the message is a sentence
    private @Nullable Sourced<Token> fileToken() throws IOException {
        Path file = tokenFile();
        if (!Files.isRegularFile(file)) {
            return null;
        }
        String from = file.startsWith(home) ? "~/" + home.relativize(file) : file.toString();
        String why = "it has something else than a token";
        try {
            if (Files.size(file) > LARGEST_TOKEN) {
                throw new IOException(
                        "the file is larger than %d KiB".formatted(LARGEST_TOKEN / 1024));
            }
            String text = TextFile.decodeSettings(TextFile.bytes(file));
            Token token = new Token(text);
            if (token.reveal().matches("[!-~]*")) {
                return token.isEmpty() ? null : new Sourced<>(token, from);
            }
            var _ = TextFile.requireWhole(text);
        } catch (IOException e) {
            why = e.getMessage();
        }
        throw new IOException("The token in %s isn’t used: %s.".formatted(from, why));
    }

    /// The file in which the CLIs keep a token. It may be missing.
    private Path tokenFile() {
        String elsewhere = environment.getOrDefault("BAO_TOKEN_PATH", "");
        Path usual = home.resolve(".vault-token");
        try {
            return elsewhere.isBlank() ? usual : Path.of(elsewhere);
        } catch (InvalidPathException _) {
            return usual;
        }
    }

    private @Nullable Sourced<String> variable(String name) {
        return variable(environment, name);
    }

    /// Reads `BAO_` or `VAULT_` with this name. Returns null if it is unset or empty.
    private static @Nullable Sourced<String> variable(
            Map<String, String> environment, String name) {
        String bao = environment.get("BAO_" + name);
        if (bao != null) {
            return bao.isBlank() ? null : new Sourced<>(TextFile.bare(bao), "BAO_" + name);
        }
        String vault = environment.getOrDefault("VAULT_" + name, "");
        return vault.isBlank() ? null : new Sourced<>(TextFile.bare(vault), "VAULT_" + name);
    }
}
