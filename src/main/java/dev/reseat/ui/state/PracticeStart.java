package dev.reseat.ui.state;

import dev.reseat.reload.ReloadPlan;
import java.util.Map;
import java.util.Optional;

/// The copy of a cluster that a window starts to practice on.
///
/// @param faults ids of [Practice#faults()], by node
/// @param plan what to plan there, too
public record PracticeStart(
        String name, Practice.Copy copy, Map<String, String> faults, Optional<ReloadPlan> plan) {}
