package dev.reseat.ui.reload.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeServices;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.reload.PlanningDesk;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.UiServices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Reports: copying, saving and naming them.
class ReportModelTest {
    private final PlanningDesk desk = new PlanningDesk();

    private RunView ended() {
        desk.begin();
        desk.refuse();
        return desk.model.shownProperty().get().orElseThrow();
    }

    @Test
    void aReportHoldsEveryEventAndSaysWhatBecameOfIt() {
        RunView shown = ended();
        List<String> copied = new ArrayList<>();
        desk.model.report().copy(shown, copied::add);
        int events = shown.events().all().size();
        assertEquals(List.of("MARKDOWN of " + events + " events"), copied);
        assertEquals(
                "Report copied as Markdown.", desk.services.notifications().textProperty().get());
        FileQuestion.Answer file = new FileQuestion.Answer(Path.of("here.csv"), 0, true);
        desk.model.report().save(shown, ReportFormat.CSV, file);
        assertEquals("There is no disk.", desk.services.notifications().textProperty().get());

        List<String> written = new ArrayList<>();
        UiServices disk =
                FakeServices.of(
                        desk.threads,
                        desk.services.clock(),
                        FakeServices.preferences(),
                        (to, content, over) -> {
                            written.add(to + " " + over + " " + new String(content, UTF_8));
                            return "";
                        });
        new ReportModel(disk).save(shown, ReportFormat.CSV, file);
        assertEquals("Saved as here.csv.", disk.notifications().textProperty().get());
        assertEquals(List.of("here.csv true CSV of " + events + " events"), written);
    }

    @Test
    void aReportIsNamedByDayAndVerdict() {
        String name = ReportModel.name(ended(), ReportFormat.MARKDOWN);
        assertEquals("reseat-2026-11-24-refused.md", name);
    }
}
