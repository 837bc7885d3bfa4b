package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import org.junit.jupiter.params.provider.Arguments;

/// Common beginnings for the event lists of a cell, and an assertion for its state.
public final class CellStories {
    /// A build with a version but no sha256, as after a failed reload.
    static final PluginBuild NO_SHA = build("v1.0.0", "");

    /// Neither a version nor a sha256.
    static final PluginBuild EMPTY = build("", "");

    /// A plan that gives one mount a new build on every node.
    static final ReloadPlan CHANGES = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);

    /// A plan that restarts one mount with the same binary on every node.
    static final ReloadPlan SAME = Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);

    private CellStories() {}

    static RecordedCalls told(ReloadPlan plan) {
        return new RecordedCalls(plan);
    }

    /// A changing mount that ran the old build before, at the asked node (0) and at another one (1).
    static RecordedCalls begun() {
        return told(CHANGES).read(OLD).read(0, 1, OLD);
    }

    /// The same mount once its reload was answered.
    public static RecordedCalls answered(Answer answer) {
        return begun().step(0, answer);
    }

    /// A row of a test table: the events, and the expected state of the first mount at the asked node.
    static Arguments row(String name, RecordedCalls told, String state) {
        return Arguments.of(name, told, state);
    }

    static void assertState(String name, RecordedCalls told, String state) {
        assertEquals(state, told.run().cells().at(0, 0).state().getClass().getSimpleName(), name);
    }
}
