package dev.reseat.ui.reload.leave;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.ui.reload.PlanningDesk;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Leaving a run of two requests.
class LeaveModelTest {
    private final PlanningDesk desk = new PlanningDesk();
    private final LeaveModel leave = new LeaveModel(desk.model);
    private final List<String> done = new ArrayList<>();

    private void leave() {
        done.add("left");
    }

    @Test
    void leavingIsAskedAboutOnlyWhileMoreWouldBeSent() {
        assertTrue(leave.mayLeave(this::leave));
        desk.begin();
        desk.runs.sent(0);
        assertFalse(leave.mayLeave(this::leave));
        leave.stay();
        desk.runs.done(0).sent(1);
        assertTrue(leave.mayLeave(this::leave), "the last request ends in any case");
        assertEquals(List.of(), done, "whoever may leave does it");
    }

    @Test
    void theRestIsSentInTheBackgroundOrNotAtAll() {
        desk.begin();
        desk.runs.sent(0);
        leave.mayLeave(this::leave);
        leave.finish();
        leave.mayLeave(this::leave);
        leave.stop();
        assertEquals(List.of("left", "left"), done);
        assertEquals(List.of("finish", "stop"), desk.runs.asked());
    }

    @Test
    void theQuestionEndsWhenNothingMoreFollows() {
        desk.begin();
        desk.runs.sent(0);
        leave.mayLeave(this::leave);
        desk.runs.done(0).sent(1);
        assertEquals(0, leave.askedProperty().get());
    }

    @Test
    void aRunThatCanNotStartKeepsItsWindow() {
        desk.connect(Environment.LOCAL);
        ReloadModel model = desk.model(FakeRuns.refusing("The disk is full."));
        LeaveModel leaving = new LeaveModel(model);
        desk.selection.set(List.of(MountPath.auth("corp")));
        model.review();
        desk.hold();
        model.send("");
        leaving.mayLeave(this::leave);
        leaving.finish();
        desk.letGo();
        assertEquals(List.of(), done);
    }

    @Test
    void whoLeavesWhileARunStartsLeavesOnceItHasStarted() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(MountPath.auth("corp")));
        desk.model.review();
        desk.hold();
        desk.model.send("");
        leave.mayLeave(this::leave);
        leave.finish();
        assertEquals(List.of(), done);
        desk.letGo();
        assertEquals(List.of("left"), done);
    }
}
