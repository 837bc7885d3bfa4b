/// Creates plans in [Planner], with the checks that the user reads before sending.
package dev.reseat.reload.plan;
