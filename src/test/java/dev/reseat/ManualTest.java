package dev.reseat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.state.CellState;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The pages of the manual agree with the program and with each other.
class ManualTest {
    private static final Path PAGES = Path.of("src/docs");
    private static final List<String> FOR_DEVELOPERS =
            List.of("architecture.md", "contributing.md");

    /// Maven writes this folder before it compiles.
    private static final Path RENDERED = Path.of("target/manual");

    /// The pages that released programs and man pages open, and the links of released changelogs and security notes.
    private static final List<String> RELEASED_LINKS =
            List.of(
                    "guide.html",
                    "automation.html",
                    "CHANGELOG.html",
                    "connecting.html#agents-and-proxies-of-the-server",
                    "connecting.html#if-clocks-differ",
                    "connecting.html#kubernetes",
                    "connecting.html#rate-limits",
                    "connecting.html#ssh",
                    "connecting.html#work-through-a-load-balancer",
                    "deployment.html#verify-a-download",
                    "failures.html#the-other-mount-cant-start-again",
                    "performance.html#over-a-vpn",
                    "performance.html#reloads",
                    "permissions.html#see-more",
                    "reference.html#the-side-panel",
                    "results.html#what-you-can-do-next",
                    "servers.html#node-by-node",
                    "servers.html#reports-on-a-global-reload");

    private static String read(Path page) {
        try {
            return Files.readString(page).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> all = Files.list(PAGES)) {
            return all.filter(p -> p.toString().endsWith(".md")).sorted().toList();
        }
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map((MatchResult m) -> m.group(1))
                .toList();
    }

    private static List<Path> renderedPages() throws IOException {
        try (Stream<Path> all = Files.list(RENDERED)) {
            return all.filter(p -> p.toString().endsWith(".html")).sorted().toList();
        }
    }

    private static List<String> names(List<Path> files) {
        return files.stream().map(file -> file.getFileName().toString()).sorted().toList();
    }

    @Test
    void theReadmeAndTheProgramHaveEveryPageForUsers() throws IOException {
        String readme = read(Path.of("README.md"));
        List<String> forUsers =
                names(pages()).stream().filter(page -> !FOR_DEVELOPERS.contains(page)).toList();

        assertEquals(
                forUsers,
                found("\\| \\[[^]]+]\\(src/docs/([\\w-]+\\.md)\\)", readme).stream()
                        .sorted()
                        .toList());
        assertEquals(
                forUsers.stream().map(page -> page.replace(".md", ".html")).toList(),
                names(renderedPages()));
        for (String page : FOR_DEVELOPERS) {
            assertTrue(readme.contains("](src/docs/" + page + ")"), page);
        }
    }

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<String> lost = new ArrayList<>();
        List<Path> all = new ArrayList<>(pages());
        all.add(Path.of("README.md"));
        all.add(Path.of(".github/CONTRIBUTING.md"));
        all.add(Path.of(".github/SECURITY.md"));
        all.add(Path.of("src/test/java/dev/reseat/bench/README.md"));
        for (Path page : all) {
            for (String link : found("]\\(([^)\\s]+)\\)", read(page))) {
                if (!link.contains("://") && !leads(page, link)) {
                    lost.add(page + ": " + link);
                }
            }
        }
        for (Path page : renderedPages()) {
            for (String link : found(" (?:href|src)=\"([^\"]+)\"", read(page))) {
                // A package has no file of the repository beside the manual's folder.
                if (!link.contains("://") && (link.contains("/") || !leads(page, link))) {
                    lost.add(page + ": " + link);
                }
            }
        }
        assertEquals(List.of(), lost);
    }

    @Test
    void theLinksOfEarlierReleasesStillLeadSomewhere() {
        Path first = RENDERED.resolve("guide.html");

        assertEquals(
                List.of(), RELEASED_LINKS.stream().filter(link -> !leads(first, link)).toList());
    }

    private static boolean leads(Path page, String link) {
        String[] parts = link.split("#", 2);
        Path to = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(to) && (parts.length == 1 || anchors(to).contains(parts[1]));
    }

    /// Returns the IDs of a rendered page, or the names that GitHub gives to headings.
    private static List<String> anchors(Path page) {
        String text = read(page);
        if (page.toString().endsWith(".html")) {
            return found(" id=\"([^\"]+)\"", text);
        }
        return found("(?m)^#+ (.*)$", text).stream()
                .map(h -> h.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    @Test
    void everyTypeThatDevelopersReadOfExists() throws IOException {
        List<String> types;
        try (Stream<Path> all = Files.walk(Path.of("src"))) {
            types = all.map(file -> file.getFileName().toString()).toList();
        }
        for (String page : FOR_DEVELOPERS) {
            List<String> named = found("`([A-Z][a-z]\\w+)", read(PAGES.resolve(page)));
            assertTrue(named.size() > 10, named::toString);
            assertEquals(
                    List.of(),
                    named.stream().filter(type -> !types.contains(type + ".java")).toList(),
                    page);
        }
    }

    @Test
    void everyVerdictAndResultIsExplained() {
        String page = read(PAGES.resolve("results.md"));
        for (Verdict.Word word : Verdict.Word.values()) {
            assertExplained(page, word.shown(Verdict.Detail.NONE), word.label());
        }
        PluginBuild build = new PluginBuild("v1.0.0", "");
        for (CellState state :
                List.of(
                        new CellState.Waiting(),
                        new CellState.Reloading(),
                        new CellState.Verified(build),
                        new CellState.Unverified(""),
                        new CellState.Failed(""),
                        new CellState.Down(""),
                        new CellState.Unknown(""))) {
            assertExplained(page, state.shown(), state.word());
        }
    }

    @Test
    void everyKindOfNextStepIsExplained() {
        String page = read(PAGES.resolve("json.md"));
        assertEquals(
                List.of(),
                Stream.<Enum<?>>concat(
                                Stream.of(NextStep.Kind.values()),
                                Stream.of(ManualStep.Kind.values()))
                        .filter(kind -> !page.contains("| `" + kind.name() + "` |"))
                        .toList());
    }

    private static void assertExplained(String page, String shown, String stored) {
        assertTrue(
                page.lines()
                        .anyMatch(line ->
                                line.startsWith("| **" + shown + "**")
                                        && line.endsWith("| `" + stored + "` |")),
                () -> "no row for " + shown + ", stored as " + stored);
    }

    @Test
    void theMessagesOfServersAreThoseThatReseatExplains() {
        String page = read(PAGES.resolve("troubleshooting.md"));
        String table = page.substring(page.indexOf("| Message |"), page.indexOf("## Connecting"));
        List<String> messages =
                table.lines()
                        .skip(2)
                        .filter(line -> line.startsWith("| "))
                        .flatMap(line -> found("`([^`]+)`", line.split(" \\| ", 2)[0]).stream())
                        .toList();
        assertTrue(messages.size() > 10, messages::toString);
        assertEquals(
                List.of(),
                messages.stream()
                        .filter(m ->
                                PluginErrorGuide.explain(m, Product.OPENBAO, List.of()).isEmpty())
                        .toList());
    }

    @Test
    void everySignInMethodIsListed() {
        String page = read(PAGES.resolve("connecting.md"));
        String table = page.substring(page.indexOf("| Method |"), page.indexOf("## Saved"));
        for (AuthMethod method : AuthMethod.values()) {
            assertTrue(
                    found("(?m)^\\| ([^|]+) \\|", table).stream()
                            .anyMatch(names ->
                                    List.of(names.split(", ", -1))
                                            .contains(method.label().replace('’', '\''))),
                    method::label);
        }
    }

    @Test
    void theTableOfServersIsThatOfTheProgram() {
        String page = read(PAGES.resolve("servers.md"));
        List<ServerTraits> columns =
                List.of(
                        TraitsTable.of(Product.VAULT_COMMUNITY, ServerVersion.of("2.0.1")),
                        TraitsTable.of(Product.VAULT_ENTERPRISE, ServerVersion.of("1.19.0")),
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.4.4")),
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.6.2")),
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.1")),
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")));
        assertRow(page, "Standbys run plugins", columns, t -> t.othersRunPlugins() ? "yes" : "no");
        assertRow(
                page,
                "Scope *Node by node*",
                columns,
                t -> !t.othersRunPlugins() ? "not needed" : t.offersNodeByNode() ? "yes" : "no");
        assertRow(
                page, "*Rehearse*", columns, t -> Rehearsal.objection(t).isEmpty() ? "yes" : "no");
    }

    private static void assertRow(
            String page,
            String name,
            List<ServerTraits> columns,
            Function<ServerTraits, String> word) {
        String row = columns.stream().map(word).collect(Collectors.joining(" | "));
        assertTrue(
                page.contains("| " + name + " | " + row + " |"),
                () -> name + " should read: " + row);
    }
}
