package dev.reseat.ui.board.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.reload.Pace;
import dev.reseat.ui.board.Boards;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.paint.ElementTooltip;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// No card cuts what tells two things apart, however long and similar their names are.
class BoardTextsTest {
    private static final String START = "customers/europe-central/payments-platform/";

    /// Returns a cluster whose mounts differ in the middle of their paths and at the end of their versions.
    private static ClusterSnapshot similar() {
        List<Mount> mounts = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            mounts.add(
                    Example.mount(
                            START + "tenant-%03d/single-sign-on-with-a-long-name/".formatted(i),
                            "corp-single-sign-on-provider-" + i % 3,
                            "",
                            Example.build("v1.20.0-20260101120000-rev%02d".formatted(i))));
        }
        return SampleCluster.full().withSecrets(new Part.Known<>(mounts, SampleCluster.READ));
    }

    private static double size(FontFace face) {
        return switch (face) {
            case NAME, CODE -> 7.2;
            case SMALL, BADGE, HEADING -> 6.1;
        };
    }

    /// @param width of the board in windows of 900 and 1280 pixels
    @ParameterizedTest
    @CsvSource({"798, 1", "798, 1.9", "846, 1", "846, 1.5"})
    void everyNameIsWholeAndTheTooltipHasWhatDoesNotFit(double width, double unit) {
        BoardState board = Boards.of(similar());
        TextSizes sizes = (face, text) -> text.length() * size(face) * unit;
        CardWidths widths = new CardWidths(Columns.of(width, unit), sizes);
        board.resize(600, widths);
        BoardPlan plan = board.scrolled().plan();
        for (BoardColumn lane : plan.lanes()) {
            lane.slots()
                    .forEach(slot -> {
                        Element element = slot.element();
                        CardStatus status = board.card(element).status();
                        List<CardLine> lines = board.card(element).lines();
                        String all = said(lines);
                        assertTrue(
                                all.contains(bare(element.label())), () -> element.label() + all);
                        status.badge()
                                .ifPresent(b ->
                                        assertTrue(
                                                (all + bare(new ElementTooltip(board).of(element)))
                                                        .contains(bare(b.word())),
                                                all));
                        for (CardLine line : lines) {
                            assertTrue(
                                    width(line, sizes, unit)
                                            <= widths.lines(element).available()
                                                    + (CardWidths.right(element)
                                                                    - CardWidths.right(
                                                                            element, line))
                                                            * unit,
                                    all);
                        }
                        assertEquals(plan.sizes().height(element, lines.size()), slot.height());
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({"440, false", "600, false", "846, false", "440, true", "846, true"})
    void aCardHasTheSameLinesInEveryState(double width, boolean dense) {
        CurrentSnapshot snapshots = new CurrentSnapshot(Boards.HERE);
        BoardState board = Boards.of(SampleCluster.reachable(), new DetailsHistory(), snapshots);
        board.model().settings().denseProperty().set(dense);
        board.resize(
                600,
                new CardWidths(Columns.of(width, 1), (face, text) -> text.length() * size(face)));
        Map<Object, Integer> calm = lineCounts(board);
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.ofAuths(Pace.CAREFUL, "corp", "corp-partners", "corp-ci"),
                progress -> {
                    board.model().runProperty().set(Optional.of(RunView.of(progress, List.of())));
                    assertEquals(calm, lineCounts(board));
                });

        runs.verified(0).sent(1).done(1).down(1, 3).closed();
        board.model().runProperty().set(Optional.empty());
        snapshots.publish(TroubledCluster.snapshot());

        assertEquals(calm, lineCounts(board));
    }

    @ParameterizedTest
    @CsvSource({"1200, 37 of 412 need reload", "798, ▲ 37"})
    void aLongStateLeavesThePluginItsVersion(double width, String state) {
        BoardState board = Boards.of(LargeCluster.of(14_000));
        board.resize(
                600,
                new CardWidths(Columns.of(width, 1), (face, text) -> text.length() * size(face)));
        Element plugin =
                board.scrolled()
                        .plan()
                        .plugins()
                        .slots()
                        .map(BoardColumn.Slot::element)
                        .filter(e -> e.label().equals("corp-sso"))
                        .findFirst()
                        .orElseThrow();

        assertEquals(
                bare(state) + " 2versions↑", said(List.of(board.card(plugin).lines().getLast())));
    }

    private static Map<Object, Integer> lineCounts(BoardState board) {
        return board.scrolled().plan().lanes().stream()
                .flatMap(BoardColumn::slots)
                .map(BoardColumn.Slot::element)
                .collect(
                        Collectors.toMap(
                                Element::key, e -> board.card(e).lines().size(), (one, _) -> one));
    }

    private static double width(CardLine line, TextSizes sizes, double unit) {
        return Stream.concat(
                                Stream.of(sizes.width(line.face(), line.text())),
                                line.details().stream().map(d -> d.width(sizes, unit)))
                        .mapToDouble(Double::doubleValue)
                        .sum()
                + line.indent() * unit;
    }

    private static String said(List<CardLine> lines) {
        String texts = lines.stream().map(CardLine::text).collect(Collectors.joining());
        String details =
                lines.stream()
                        .flatMap(l -> l.details().stream())
                        .map(d -> d instanceof CardLine.Pill p ? p.text() : "")
                        .collect(Collectors.joining());
        return bare(texts) + " " + bare(details);
    }

    /// Returns a text without what a line break replaces.
    private static String bare(String text) {
        return text.replaceAll("[ ·]", "");
    }
}
