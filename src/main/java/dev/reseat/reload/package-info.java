/// Defines the values that all parts of a reload share: [ReloadPlan], [ReloadEvent] and [Verdict].
package dev.reseat.reload;
