package dev.reseat.ui.search;

import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.search.PaletteRow.Heading;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One search, run in the background. Takes linear time and returns a limited number of results.
final class Search {
    private static final int OF_A_KIND = 7;
    private static final int RECENTS = 6;

    private final Question question;
    private final List<String> words;
    private final Consumer<DetailsTarget> open;

    /// @param recent ids of the recent entries, newest first
    record Question(
            String typed,
            List<Command> commands,
            List<String> recent,
            Optional<Assessment> assessment,
            Map<Section, List<SearchItem>> things) {}

    /// An item that matches the typed words. Recently used items come first, newest before older, then the best matches. If
    /// letters match only with gaps, recent use gives a small bonus, so that complete matches stay ahead.
    ///
    /// @param recent position among the recent entries, 0 for the newest; -1 if it isn't one
    /// @param whole true if it contains each word without gaps
    private record Match(Entry item, int score, int recent, boolean whole) {
        private static final int RECENT = 1_000_000;

        int best() {
            if (recent < 0) {
                return score;
            }
            return whole ? RECENT - recent : score + Math.max(4, 30 - 3 * recent);
        }

        /// The rank in a list that is sorted by time. Complete matches keep their order, whatever their length.
        int byTime() {
            return !whole ? 0 : recent < 0 ? 1 : best();
        }
    }

    Search(Question question, Consumer<DetailsTarget> open) {
        this.question = question;
        this.words = Fuzzy.words(question.typed());
        this.open = open;
    }

    /// Returns the results by section, best section first. Without a typed word, returns the recent entries and all commands.
    List<PaletteRow> rows() {
        Map<Section, List<Entry>> items = items();
        List<PaletteRow> rows = new ArrayList<>();
        if (words.isEmpty()) {
            add(rows, Section.RECENT, recents(items.values()), RECENTS);
            List<Entry> commands = items.getOrDefault(Section.COMMANDS, List.of());
            add(rows, Section.COMMANDS, commands, commands.size());
            return rows;
        }
        Map<Section, List<Match>> found = new EnumMap<>(Section.class);
        items.forEach((section, all) -> found.put(section, matches(section, all)));
        found.entrySet().stream()
                .sorted(Comparator.comparingInt(e -> -best(e.getValue())))
                .forEach(e ->
                        add(
                                rows,
                                e.getKey(),
                                e.getValue().stream().map(Match::item).toList(),
                                OF_A_KIND));
        return rows;
    }

    private void add(List<PaletteRow> rows, Section section, List<Entry> found, int most) {
        if (!found.isEmpty()) {
            rows.add(new Heading(section, found.size(), found.size() > most));
            found.stream().limit(most).forEach(rows::add);
        }
    }

    private static int best(List<Match> matches) {
        return matches.stream().mapToInt(Match::best).max().orElse(0);
    }

    private List<Entry> recents(Collection<List<Entry>> items) {
        return items.stream()
                .flatMap(List::stream)
                .filter(i -> question.recent().contains(i.id()))
                .sorted(Comparator.comparingInt(i -> question.recent().indexOf(i.id())))
                .limit(RECENTS)
                .toList();
    }

    private List<Match> matches(Section section, List<Entry> items) {
        return items.stream()
                .flatMap(i -> match(i).stream())
                .sorted(Comparator.comparingInt(m -> -(section.byTime() ? m.byTime() : m.best())))
                .toList();
    }

    /// Adds the scores of all words. Each must match the title or the detail, which counts half.
    private Optional<Match> match(Entry item) {
        int sum = 0;
        for (String word : words) {
            int title = Fuzzy.score(item.title(), word);
            int detail = Fuzzy.score(item.detail(), word);
            if (title == Fuzzy.NOT && detail == Fuzzy.NOT) {
                return Optional.empty();
            }
            sum += Math.max(title, detail == Fuzzy.NOT ? Fuzzy.NOT : detail / 2);
        }
        String text = (item.title() + "\n" + item.detail()).toLowerCase(Locale.ROOT);
        boolean whole = words.stream().allMatch(text::contains);
        int recent = question.recent().indexOf(item.id());
        return Optional.of(new Match(item, sum, recent, whole));
    }

    private Map<Section, List<Entry>> items() {
        Map<Section, List<Entry>> items = new EnumMap<>(Section.class);
        items.put(Section.COMMANDS, question.commands().stream().map(this::item).toList());
        question.assessment()
                .ifPresent(a -> {
                    NodeNames names = NodeNames.of(question.assessment());
                    items.put(
                            Section.MOUNTS, a.mounts().stream().map(m -> item(m, names)).toList());
                    items.put(Section.PLUGINS, plugins(a.snapshot()));
                    List<Node> nodes = a.snapshot().nodes().known().orElse(List.of());
                    items.put(Section.NODES, nodes.stream().map(n -> item(n, names)).toList());
                });
        question.things()
                .forEach((section, things) ->
                        items.put(section, things.stream().map(t -> item(section, t)).toList()));
        return items;
    }

    private List<Entry> plugins(ClusterSnapshot snapshot) {
        return snapshot.catalog().known().stream()
                .flatMap(c -> c.plugins().stream())
                .map(row -> new DetailsTarget.OfPlugin(row.type(), row.name()))
                .distinct()
                .map(this::item)
                .toList();
    }

    /// The id of a command among the recent entries.
    static String commandId(String id) {
        return "command:" + id;
    }

    private Entry item(Command c) {
        return new Entry(
                commandId(c.id()),
                c.icon(),
                c.title(),
                c.keywords(),
                () -> "",
                c.keyLabel(),
                c::run);
    }

    private Entry item(Section section, SearchItem i) {
        return new Entry(i.id(), section.icon(), i.title(), i.detail(), i::detail, "", i.action());
    }

    private Entry item(Assessed a, NodeNames names) {
        MountPath path = a.mount().path();
        String plugin = a.mount().plugin();
        return item(
                Section.MOUNTS,
                new DetailsTarget.OfMount(path),
                path.value(),
                plugin,
                () ->
                        MountBadge.of(a.state())
                                .map(m -> plugin + " · " + names.shorten(m.word()))
                                .orElse(plugin));
    }

    private Entry item(DetailsTarget.OfPlugin p) {
        return item(Section.PLUGINS, p, p.name(), p.type().word(), p.type()::word);
    }

    private Entry item(Node n, NodeNames names) {
        DetailsTarget target = new DetailsTarget.OfNode(n.apiAddress());
        String role = n.role().label();
        return item(
                Section.NODES,
                target,
                names.shorten(n.name()),
                role + " " + names.wholeIn(n.name()),
                () -> role + " · " + target.name());
    }

    /// @param detail more searchable text
    private Entry item(
            Section section,
            DetailsTarget target,
            String title,
            String detail,
            Supplier<String> shown) {
        String id = section + ":" + target;
        return new Entry(id, section.icon(), title, detail, shown, "", () -> open.accept(target));
    }
}
