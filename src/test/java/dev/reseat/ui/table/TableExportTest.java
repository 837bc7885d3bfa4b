package dev.reseat.ui.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.ui.kit.desktop.FileQuestion.Answer;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.Stones.Stone;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TableExportTest {
    private static final Answer TO = new Answer(Path.of("x.json"), 0, true);

    private static String said(UiServices services) {
        return services.notifications().textProperty().get();
    }

    private static String copied(ExportFormat form) {
        List<String> clipboard = new ArrayList<>();
        UiServices services = Stones.host(FakeServices.preferences(), (_, _, _) -> "");
        new TableExport<Stone>("stones", services)
                .copy(Stones.columns(), Stones.SOME, form, clipboard::add);
        assertEquals("3 rows copied.", said(services));
        return clipboard.getFirst();
    }

    @Test
    void textHasTabsAndWhatTheCellsSay() {
        assertEquals(
                "Name\tKind\tMounts\nKiesel\triver\t3 g\nMühlstein\tmill\t900 g\n'=1+1\t\t0 g\n",
                copied(ExportFormat.TEXT));
    }

    @Test
    void csvHasValuesAndNoFormula() {
        assertEquals(
                """
                "Name","Kind","Mounts"\r
                "Kiesel","river","3"\r
                "Mühlstein","mill","900"\r
                "'=1+1","","0"\r
                """,
                copied(ExportFormat.CSV));
    }

    @Test
    void jsonHasTheServersNamesNumbersAsNumbersAndNullForNothing() {
        assertEquals(
                """
                [
                  {"name": "Kiesel", "stone_kind": "river", "weight": 3},
                  {"name": "Mühlstein", "stone_kind": "mill", "weight": 900},
                  {"name": "=1+1", "stone_kind": null, "weight": 0}
                ]
                """,
                copied(ExportFormat.JSON));
    }

    @Test
    void jsonEscapesWhatWouldEndATextAndAnEmptyTableIsAnEmptyArray() {
        Column<String> only = Column.words("a", "plugins.name", 9, s -> s);
        assertEquals(
                "[\n  {\"a\": \"q\\\"b\\\\s\\u000a\"}\n]\n",
                ExportFormat.JSON.write(List.of(only), List.of("q\"b\\s\n")));
        assertEquals("[]\n", ExportFormat.JSON.write(List.of(only), List.of()));
    }

    @Test
    void noValueBreaksALineOfText() {
        Column<String> only = Column.words("a", "plugins.name", 9, s -> s);
        assertEquals("Name\nx y\n", ExportFormat.TEXT.write(List.of(only), List.of("x\ty")));
    }

    @Test
    void rowsAreWrittenInTheBackgroundAndWhatBecameOfItIsOneSentence() {
        Queue<Runnable> background = new ArrayDeque<>();
        List<String> written = new ArrayList<>();
        UiServices services =
                FakeServices.of(
                        new Threads(Runnable::run, background::add),
                        Stones.CLOCK,
                        FakeServices.preferences(),
                        (file, content, may) -> {
                            String text = new String(content, StandardCharsets.UTF_8);
                            written.add(file + " " + text.lines().count() + " " + may);
                            return written.size() == 1 ? "" : "Not saved: no room.";
                        });
        TableExport<Stone> copies = new TableExport<>("stones", services);
        copies.save(Stones.columns(), Stones.SOME, ExportFormat.JSON, TO);
        assertTrue(written.isEmpty(), "not before the background has its turn");
        background.remove().run();
        assertEquals("x.json 5 true", written.getFirst());
        assertEquals("3 rows saved as x.json.", said(services));
        copies.save(Stones.columns(), Stones.SOME, ExportFormat.JSON, TO);
        assertEquals("", said(services), "the sentence before is over");
        background.remove().run();
        assertEquals("Not saved: no room.", said(services));
    }

    @Test
    void workThatFailsIsSaidToo() {
        UiServices services =
                Stones.host(
                        FakeServices.preferences(),
                        (_, _, _) -> {
                            throw new IllegalStateException("disk");
                        });
        new TableExport<Stone>("stones", services)
                .save(Stones.columns(), Stones.SOME, ExportFormat.CSV, TO);
        assertEquals("Couldn’t export the rows. See the log for details.", said(services));
    }

    @Test
    void aFileIsNamedByTableAndDay() {
        assertEquals(
                "stones-2026-11-24.csv",
                new TableExport<Stone>(
                                "stones", Stones.host(FakeServices.preferences(), (_, _, _) -> ""))
                        .proposed(ExportFormat.CSV));
    }
}
