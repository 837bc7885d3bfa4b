package dev.reseat.reload.plan;

import dev.reseat.reload.Check.Code;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.Step;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds the mounts that a plan doesn't reload, but whose next start it changes with a pin.
record PinChecks(Assessment assessment, ReloadPlan plan, CheckList found) {
    void add() {
        Map<Catalog.Pin, String> changed = new HashMap<>();
        for (Step step : plan.steps()) {
            if (step instanceof Step.SetVersion s && s.pin()) {
                PlannedMount m = plan.mounts().get(s.mount());
                changed.put(new Catalog.Pin(m.path().type(), m.plugin(), m.pinned()), s.version());
            }
        }
        if (!changed.isEmpty()) {
            look(changed);
        }
    }

    /// @param changed the new version by the present pin; empty if it is removed
    private void look(Map<Catalog.Pin, String> changed) {
        Namespace here = plan.origin().namespace();
        Part<Catalog> after = assessment.snapshot().catalog().map(c -> c.withPins(changed));
        Map<MountLocation, String> others = new TreeMap<>();
        Set<MountLocation> known = new HashSet<>();
        plan.mounts().forEach(m -> known.add(plan.locate(m)));
        for (Assessed a : assessment.mounts()) {
            NextStart next = NextStart.of(a.mount(), after);
            if (!known.add(a.location()) || next.label().equals(a.next().label())) {
                continue;
            }
            if (next instanceof NextStart.NoRow n) {
                found.stop(
                        Code.BREAKS_OTHER_MOUNT,
                        "%s couldn’t start again, because %s isn’t in the catalog."
                                .formatted(a.location().seenFrom(here), n.missing()));
            } else {
                others.put(a.location(), " (" + next.label() + ")");
            }
        }
        for (ExternalMounts.Row row : assessment.snapshot().external().rows()) {
            changed.forEach((pin, version) -> {
                if (row.mount().path().type() == pin.type()
                        && row.plugin().equals(pin.name())
                        && known.add(row.mount())) {
                    others.put(row.mount(), version.isEmpty() ? "" : " (" + version + ")");
                }
            });
        }
        if (!others.isEmpty()) {
            List<String> names = new ArrayList<>();
            others.forEach((mount, version) -> names.add(mount.seenFrom(here) + version));
            found.warn(
                    RiskKind.HITS_OTHERS,
                    Code.STARTS_LATER,
                    "The pin also changes what "
                            + Plurals.of(others.size(), "other mount")
                            + (others.size() == 1 ? " starts" : " start")
                            + " next time: "
                            + Plurals.some(names)
                            + ".");
        }
    }
}
