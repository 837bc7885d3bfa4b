package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.ServerCli;
import dev.reseat.servers.ToolRun;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.text.SettingsText;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.NodeReports;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Holds the details of each mount against `secrets list -detailed` and `auth list -detailed`, column by column.
class DetailedListsRealTest {
    @Test
    @RealServer(Product.OPENBAO)
    void theDetailsHaveEachColumnOfOpenBao() {
        compare(Product.OPENBAO);
    }

    @Test
    @RealServer(Product.VAULT)
    void theDetailsHaveEachColumnOfVault() {
        compare(Product.VAULT);
    }

    private static void compare(Product product) {
        try (DevServer server =
                        DevServer.start("detailed-" + product, ServerBinary.standard(product));
                Operator operator = Operator.at(server)) {
            ServerCli cli = server.cli();
            run(cli, "secrets enable -path=plain kv");
            run(
                    cli,
                    "secrets enable -path=tuned -description=Keys -local -seal-wrap -force-no-cache -default-lease-ttl=90m -max-lease-ttl=48h -options=region=eu -options=version=2 kv");
            run(cli, "auth enable -path=people -token-type=batch -default-lease-ttl=45s userpass");
            Assessment read = Assessment.of(operator.read());

            int compared = 0;
            for (String table : List.of("secrets", "auth")) {
                for (Map<String, String> row : rows(run(cli, table + " list -detailed"))) {
                    String listed = Objects.requireNonNull(row.remove("Path"));
                    MountPath path =
                            table.equals("auth")
                                    ? MountPath.auth(listed)
                                    : MountPath.secret(listed);
                    Map<String, String> shown = shown(read, path);
                    row.forEach((column, printed) ->
                            assertEquals(
                                    expected(column, printed, row),
                                    inDetails(column, shown),
                                    path + " " + column));
                    compared++;
                }
            }
            assertEquals(read.mounts().size(), compared);
            assertEquals("1 h 30 min", shown(read, MountPath.secret("tuned/")).get("Default TTL"));
        }
    }

    private static String run(ServerCli cli, String command) {
        ToolRun run = cli.run(command.split(" ", -1));
        assertEquals(0, run.exit(), run::lastWords);
        return run.out();
    }

    /// Cuts the CLI's table where its second line has dashes.
    private static List<Map<String, String>> rows(String printed) {
        List<String> lines = printed.lines().toList();
        List<Integer> starts =
                Pattern.compile("-+")
                        .matcher(lines.get(1))
                        .results()
                        .map(MatchResult::start)
                        .toList();
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(2, lines.size())) {
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < starts.size(); i++) {
                row.put(cell(lines.getFirst(), starts, i), cell(line, starts, i));
            }
            rows.add(row);
        }
        return rows;
    }

    private static String cell(String line, List<Integer> starts, int column) {
        int end = column + 1 < starts.size() ? starts.get(column + 1) : line.length();
        return line.substring(starts.get(column), end).strip();
    }

    private static Map<String, String> shown(Assessment read, MountPath path) {
        Panel panel = new Panel(new DetailsSetup() {}.model, ZoneOffset.UTC, _ -> false);
        Map<String, String> shown = new HashMap<>();
        for (Card card :
                MountFacts.of(
                                read,
                                read.mount(path).orElseThrow(),
                                NodeReports.NONE,
                                AdviceSource.NONE)
                        .cards(panel)) {
            card.facts().forEach(fact -> shown.put(fact.name(), fact.value()));
            if (card.id().equals("details-facts")) {
                card.lines().forEach(line -> shown.put("Description", line.text()));
            }
        }
        return shown;
    }

    /// Returns what the details say for a column; empty if they leave it out. A column that they don't know fails.
    private static String inDetails(String column, Map<String, String> shown) {
        String name =
                switch (column) {
                    case "Plugin",
                            "Accessor",
                            "Default TTL",
                            "Max TTL",
                            "Replication",
                            "Options",
                            "Description",
                            "UUID" ->
                            column;
                    case "Force No Cache" -> "Force no cache";
                    case "Seal Wrap" -> "Seal wrap";
                    case "External Entropy Access" -> "External entropy access";
                    case "Token Type" -> "Token type";
                    case "Version" -> "Set to";
                    case "Running Version" -> "Version";
                    case "Running SHA256" -> "sha256";
                    case "Deprecation Status" -> "Deprecation";
                    default -> throw new AssertionError("the details lack the column " + column);
                };
        return shown.getOrDefault(name, "");
    }

    /// Translates a value of the CLI into the words of the details.
    private static String expected(String column, String printed, Map<String, String> row) {
        String value = printed.equals("n/a") ? "" : printed;
        return switch (column) {
            case "Default TTL", "Max TTL" -> ttl(value);
            case "Seal Wrap" -> Boolean.parseBoolean(value) ? "yes" : "no";
            case "Force No Cache", "External Entropy Access" ->
                    Boolean.parseBoolean(value) ? "yes" : "";
            case "Options" -> options(value, "kv".equals(row.get("Plugin")));
            case "Version" -> printed.equals(row.get("Running Version")) ? "" : value;
            case "Deprecation Status" -> value.equals("supported") ? "" : value;
            default -> value;
        };
    }

    /// The CLI prints no TTL for mounts that have no leases, and `system` for the default.
    private static String ttl(String printed) {
        return printed.isEmpty() || printed.equals("system")
                ? "system default"
                : SettingsText.ttl(Duration.ofSeconds(Long.parseLong(printed)));
    }

    private static String options(String printed, boolean kv) {
        String options = printed.replaceAll("^map\\[|]$", "").replace(':', '=');
        return kv && options.isEmpty() ? "version=1" : options;
    }
}
