package dev.reseat.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER_HEADING;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/// Adds the environment to `--help`, and explains options that don't exist.
public final class Help {
    private static final String ENVIRONMENT =
            """
            %nEnvironment (each VAULT_ also as BAO_, which goes first):
              VAULT_ADDR       The server, such as https://vault.example.com:8200.
              VAULT_TOKEN      Its token, instead of the token helper or ~/.vault-token.
              VAULT_NAMESPACE  Its namespace, unless --namespace names one.
              VAULT_CACERT     File of the CA that signed its certificate.
              RESEAT_SECRET    Token or password for --connection and --kube-context.
            """;

    /// Options of `vault` and `bao`, and what takes their place.
    private static final Map<String, String> OF_THE_CLIS =
            Map.ofEntries(
                    Map.entry("address", "Set VAULT_ADDR, or use --address."),
                    Map.entry("agent-address", "Set VAULT_AGENT_ADDR."),
                    Map.entry("token", "Set VAULT_TOKEN, because other users can read arguments."),
                    Map.entry("ns", "Use --namespace."),
                    Map.entry("format", "Use --json for JSON, and no option for a table."),
                    Map.entry("ca-cert", "Set VAULT_CACERT."),
                    Map.entry("ca-path", "Set VAULT_CAPATH."),
                    Map.entry("client-cert", "Set VAULT_CLIENT_CERT."),
                    Map.entry("client-key", "Set VAULT_CLIENT_KEY."),
                    Map.entry("tls-server-name", "Set VAULT_TLS_SERVER_NAME."),
                    Map.entry(
                            "tls-skip-verify",
                            "Reseat always checks certificates, so set VAULT_CACERT."),
                    Map.entry("header", "Set VAULT_HEADERS."),
                    Map.entry("mfa", "Set VAULT_MFA."));

    private Help() {}

    /// Lists the variables before the examples.
    public static void addEnvironment(CommandLine command) {
        List<String> sections = new ArrayList<>(command.getHelpSectionKeys());
        sections.add(sections.indexOf(SECTION_KEY_FOOTER_HEADING), "environment");
        command.getHelpSectionMap()
                .put("environment", _ -> ENVIRONMENT.replace("\n", "%n").formatted());
        command.getCommandSpec().usageMessage().sectionKeys(sections);
    }

    /// Returns what replaces an option of the servers' CLIs, as a sentence. Empty for any other word.
    public static Optional<String> insteadOf(String option) {
        return Optional.ofNullable(OF_THE_CLIS.get(option.replaceFirst("^--?([^=]*).*", "$1")))
                .filter(_ -> option.startsWith("-"));
    }

    /// Never repeats the value of an unknown option, which may be a secret.
    static String explain(CommandLine.ParameterException e) {
        if (!(e instanceof CommandLine.UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return e.getMessage() + ".";
        }
        String word = unmatched.getUnmatched().getFirst().split("=", 2)[0];
        if (!word.startsWith("-")) {
            return "An argument belongs to no option.";
        }
        List<String> options =
                e.getCommandLine().getCommandSpec().options().stream()
                        .map(o -> o.longestName())
                        .toList();
        String unknown = "There is no option " + word + ".";
        return insteadOf(word)
                .map(hint -> unknown + " " + hint)
                .or(() -> SimilarNames.correction("option", word, options))
                .orElse(unknown);
    }
}
