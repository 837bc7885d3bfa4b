/// Carries out a plan, beginning in [Runner]: sends each step, watches the nodes and records events.
package dev.reseat.reload.execute;
