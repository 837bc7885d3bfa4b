package dev.reseat.ui.reload.run;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.journal.Journal;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Probe;
import java.util.ArrayList;
import java.util.List;

/// The facts of a run. They fill the page of a run without mounts, and are under *Details* otherwise. Pure.
final class RunRecord {
    private RunRecord() {}

    /// Names what was changed, and where.
    static Card of(ReloadPlan plan) {
        List<Fact> facts = new ArrayList<>();
        if (plan.choice().target() instanceof ReloadTarget.CatalogEntry entry) {
            facts.add(
                    fact(
                            "run.record.program",
                            entry.image().isEmpty() ? entry.command() : entry.image()));
            facts.add(fact("plugins.sha256", entry.build().sha256()));
        }
        facts.add(fact("reload.confirm.cluster", plan.origin().connection()));
        facts.add(fact("past.where", Journal.Where.of(plan).placeBesideName()));
        facts.add(fact("reload.confirm.namespace", plan.origin().namespace().label()));
        facts.add(fact("run.record.server", plan.traits().label()));
        facts.add(fact("past.ticket", plan.origin().note()));
        facts.removeIf(f -> f.value().isEmpty());
        return Card.section("run-record", Messages.text("run.record.title")).with(facts);
    }

    private static Fact fact(String key, String value) {
        return new Fact("run-" + key.replace('.', '-'), Messages.text(key), value);
    }

    /// Lists what each node said in a rehearsal. Empty for other runs.
    static Card findings(RunView view) {
        Card card = Card.section("run-trials", Messages.text("reload.nodes"));
        List<Fact> nodes = new ArrayList<>();
        for (ReloadEvent event :
                view.run().plan().rehearses() ? view.events().all() : List.<ReloadEvent>of()) {
            if (event instanceof ReloadEvent.Tried tried) {
                String name = view.run().nodes().get(tried.node()).name();
                // Eclipse's compiler writes invalid bytecode if this variable is inlined
                Fact fact =
                        switch (tried.result()) {
                            case Probe.Serves _, Probe.CannotSave _ ->
                                    finding(name, Tone.SUCCESS, "run.trial.starts", "");
                            case Probe.Down d ->
                                    finding(name, Tone.DANGER, "run.trial.fails", d.words());
                            case Probe.CannotTell c ->
                                    finding(name, Tone.UNKNOWN, "run.notChecked", c.why());
                        };
                nodes.add(fact);
            }
        }
        return card.with(nodes);
    }

    private static Fact finding(String node, Tone tone, String key, String why) {
        return Fact.state("run-trial-" + node, node, tone, Messages.text(key), why).inWords();
    }
}
