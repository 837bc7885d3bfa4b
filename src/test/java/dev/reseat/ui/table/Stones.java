package dev.reseat.ui.table;

import dev.reseat.fakes.FakeServices;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.SavedFiles;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.view.RowTable;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountPath;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A small table for tests.
public final class Stones {
    static final Threads HERE = new Threads(Runnable::run, Runnable::run);
    static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-24T14:02:11Z"), ZoneOffset.UTC);

    private Stones() {}

    public record Stone(String name, String kind, int weight) implements Row {
        @Override
        public Object identity() {
            return name;
        }

        @Override
        public DetailsTarget target() {
            return new DetailsTarget.OfMount(MountPath.secret(name));
        }

        @Override
        public List<MountPath> selects() {
            return List.of(MountPath.secret(name));
        }

        public Optional<Tone> tone() {
            return weight % 3 == 0 ? Optional.of(Tone.ATTENTION) : Optional.empty();
        }

        public Optional<BadgeText> badge() {
            return kind.equals("odd")
                    ? Optional.of(new BadgeText("odd " + weight, Tone.ACCENT, ""))
                    : Optional.empty();
        }
    }

    public static final List<Stone> SOME =
            List.of(
                    new Stone("Kiesel", "river", 3),
                    new Stone("Mühlstein", "mill", 900),
                    new Stone("=1+1", "", 0));

    /// Their titles are those of a real table.
    static List<Column<Stone>> columns() {
        return List.of(
                Column.words("name", "plugins.name", 100, Stone::name)
                        .cells(TableCells.code(Stone::name, Stone::tone))
                        .uncut(),
                Column.words("kind", "plugins.kind", 80, Stone::kind)
                        .cells(TableCells.badge(Stone::badge))
                        .filtered()
                        .field("stone_kind"),
                Column.words("weight", "plugins.mounts", 60, (Stone s) -> s.weight() + " g")
                        .hidden()
                        .ordered(Stone::weight, java.util.Comparator.<Integer>naturalOrder())
                        .written(Stone::weight));
    }

    static UiServices host(Preferences remembered, SavedFiles files) {
        return FakeServices.of(HERE, CLOCK, remembered, files);
    }

    public static RowTable<Stone> view(TableModel<Stone> model, Selection selection) {
        return new RowTable<>(
                model,
                Optional.of(new RowCheckboxes<>(selection)),
                new DetailsHistory(),
                new CurrentSnapshot(HERE));
    }

    /// Creates a table with the columns of a real screen.
    public static TableModel<Stone> table(Preferences remembered) {
        List<Facet<Stone>> facets =
                List.of(
                        new Facet<>("all", "All", _ -> true),
                        new Facet<>("heavy", "Heavy", s -> s.weight() > 100));
        View milled = View.of("Milled", "all", ColumnFilters.NONE.with("kind", Set.of("mill")));
        TableModel<Stone> table =
                new TableModel<>(
                        "stones",
                        columns(),
                        facets,
                        List.of(milled),
                        host(remembered, (_, _, _) -> ""));
        table.data().show(SOME);
        return table;
    }
}
