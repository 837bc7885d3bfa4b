package dev.reseat.ui.reload;

import dev.reseat.reload.Damage;
import dev.reseat.reload.Expectation;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.NextStep.Kind;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.Plurals;
import dev.reseat.reload.PodCommands;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.session.Recommendation;
import dev.reseat.ui.kit.Action;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.ExternalMounts;
import dev.reseat.vault.MountLocation;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NextStart;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.PluginErrorGuide.Advice;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// What the user can do after a run, as cards. Each button leads to a new plan and sends nothing. Pure.
final class NextStepCards {
    private final RunSituation now;
    private final RunActions does;
    private final ReloadRun run;
    private final ReloadPlan plan;
    private final Damage damage;
    private final List<NextStep> steps;
    private final Recommendation best;

    NextStepCards(RunSituation now, RunActions does) {
        this.now = now;
        this.does = does;
        this.run = now.run();
        this.plan = run.plan();
        this.damage = now.view().damage();
        this.best = now.best(now.steps());
        // a check can change what is left to do
        this.steps = best instanceof Recommendation.Check ? List.of() : now.steps();
    }

    /// Returns what the user can do first, the recommended action at the top.
    List<Card> cards() {
        return switch (best) {
            case Recommendation.Check _ -> List.of(check());
            case Recommendation.Plan(NextStep s) when s.kind() == Kind.GO_BACK ->
                    List.of(wayBack(), repair(Tone.NEUTRAL, Messages.text("run.instead")));
            case Recommendation.Plan _, Recommendation.Nothing _ ->
                    List.of(repair(damage.none() ? Tone.NEUTRAL : Tone.DANGER, ""), wayBack());
        };
    }

    private Card check() {
        String text =
                Messages.text(now.checking() ? "reload.checkAgain.busy" : "reload.checkAgain");
        return Card.section("run-best", "")
                .with(
                        Line.muted(now.known() ? "" : Messages.text("past.note")),
                        Line.plain(
                                "",
                                Action.recommended("reload-check-again", text, does.checkAgain())));
    }

    /// The steps that bring back what is down or failed.
    private Card repair(Tone tone, String title) {
        Card card = Card.framed("reload-next", tone, title);
        List<NextStep> repairs = steps(Kind.HEAL, Kind.STEP_DOWN, Kind.RETRY);
        for (NextStep s : repairs) {
            boolean helps = s.kind() != Kind.STEP_DOWN && s.equals(repairs.getFirst());
            card =
                    helps
                            ? card.with(outside(s), Line.step("", button(s)))
                            : card.with(Line.plain("", button(s)));
        }
        return now.open() ? card.with(elsewhere()) : card;
    }

    private List<NextStep> steps(Kind... kinds) {
        return steps.stream().filter(s -> List.of(kinds).contains(s.kind())).toList();
    }

    private Action button(NextStep step) {
        // mounts that ran different versions go back separately
        int nth = steps(step.kind()).indexOf(step);
        String node =
                step.nodes().isEmpty()
                        ? nth > 0 ? "-" + nth : ""
                        : "-" + step.nodes().getFirst().name();
        String kind = step.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String id = "reload-next-" + kind + node;
        return best.equals(new Recommendation.Plan(step))
                ? Action.recommended(id, words(step), () -> does.follow().accept(step))
                : Action.plain(id, words(step), () -> does.follow().accept(step));
    }

    private Line elsewhere() {
        List<Namespace> all =
                damage.mounts().stream()
                        .map(MountLocation::namespace)
                        .filter(n -> !n.equals(plan.origin().namespace()))
                        .toList();
        List<Namespace> others = all.stream().distinct().toList();
        Action[] links =
                others.stream()
                        .map(n ->
                                Action.link(
                                        "run-namespace-" + n.path().replace('/', '-'),
                                        n.label(),
                                        () -> does.go().accept(n)))
                        .toArray(Action[]::new);
        String words = Messages.text("run.namespaces", all.size(), others.size());
        return Line.muted(all.isEmpty() ? "" : words, links);
    }

    private static Optional<PluginBuild> expected(PlannedMount mount) {
        return switch (mount.expectation()) {
            case Expectation.Changes(var to) -> Optional.of(to);
            case Expectation.SameBinary(var same) -> Optional.of(same);
            case Expectation.Builtin _, Expectation.Unknown _ -> Optional.empty();
        };
    }

    /// Finds the name of the file that a mount should start.
    private Optional<String> file(PlannedMount mount) {
        return now.cluster()
                .filter(_ -> now.here())
                .flatMap(cluster -> cluster.snapshot().catalog().known())
                .flatMap(c ->
                        expected(mount)
                                .flatMap(to ->
                                        c.row(mount.path().type(), mount.plugin(), to.version()))
                                .flatMap(c::file));
    }

    /// What the user does outside Reseat before a reload can help.
    private Line outside(NextStep step) {
        List<String> nodes =
                step.nodes().isEmpty()
                        ? RunFacts.failedNodes(run)
                        : step.nodes().stream().map(PlannedNode::name).toList();
        if (RunFacts.hangs(run)) {
            return Line.step(Messages.text("run.hangs", RunFacts.named(nodes)));
        }
        Optional<PlannedMount> mount = RunFacts.broken(run, damage);
        Optional<PluginBuild> wanted =
                mount.flatMap(NextStepCards::expected).filter(build -> !build.sha256().isEmpty());
        Optional<Action> sum =
                wanted.map(build ->
                        Action.copy("run-copy-sum", build.sha256())
                                .named(Messages.text("run.copy.sum", build.shortSha())));
        // says only what follows from another failure
        List<String> messages =
                RunFacts.messages(run, damage).stream()
                        .filter(w -> !w.contains("backend is nil"))
                        .toList();
        boolean usual = messages.isEmpty() && sum.isPresent() && mount.orElseThrow().changes();
        Optional<String> file = mount.flatMap(this::file);
        Optional<Advice> advice =
                messages.stream()
                        .flatMap(w ->
                                PluginErrorGuide.explain(
                                        w,
                                        plan.traits().product(),
                                        plan.nodes().getFirst().asked(),
                                        file)
                                        .stream())
                        .findFirst();
        if (!usual && advice.isEmpty()) {
            boolean quoted =
                    run.placedCells()
                            .anyMatch(p ->
                                    p.cell().state().bad() && !p.cell().log().cause().isEmpty());
            return Line.step(Messages.text(quoted ? "logs.fix" : "run.log", RunFacts.named(nodes)));
        }
        Set<String> programs = new LinkedHashSet<>();
        mount.ifPresent(m -> programs.add(m.plugin() + " " + m.expectation().label()));
        addOthers(programs, nodes);
        String copy =
                Messages.text(
                        "run.copy",
                        String.join(", ", programs),
                        programs.size(),
                        RunFacts.named(nodes));
        Optional<PodCommands> pods = PodCommands.of(plan);
        if (pods.isPresent()
                && (usual || messages.stream().anyMatch(PluginErrorGuide::lacksProgram))) {
            String path =
                    messages.stream()
                            .flatMap(w -> PluginErrorGuide.program(w).stream())
                            .findFirst()
                            .orElse("PLUGIN_DIRECTORY/" + file.orElse("FILE"));
            String check =
                    pods.get()
                            .checksum(
                                    run.nodes().stream().map(PlannedNode::asked).toList(),
                                    path,
                                    wanted.map(PluginBuild::sha256).orElse(""));
            String needs =
                    Messages.text("run.pods", String.join(", ", programs), RunFacts.named(nodes));
            return Line.step(
                    advice.map(Advice::cause).orElse(needs) + " " + PluginErrorGuide.IN_PODS,
                    Action.copy("run-copy-check", check).named(Messages.text("run.pods.check")));
        }
        return Line.step(
                advice.map(Advice::sentences).orElse(copy),
                Optional.of(nodes)
                        .filter(_ ->
                                usual || messages.stream().anyMatch(PluginErrorGuide::lacksProgram))
                        .flatMap(does.copying())
                        .or(() -> programs.size() == 1 ? sum : Optional.empty())
                        .stream()
                        .toArray(Action[]::new));
    }

    /// Adds the programs of mounts that went down without a request. A node that restarts all its plugins couldn't start these
    /// either.
    private void addOthers(Set<String> programs, List<String> nodes) {
        damage.places().stream()
                .filter(p -> p.part() != Damage.Part.RELOADED && nodes.contains(p.node()))
                .map(Damage.Place::mount)
                .sorted(Comparator.comparing(m -> !m.namespace().equals(home())))
                .flatMap(m -> now.cluster().flatMap(a -> program(a, m)).stream())
                .filter(name -> programs.stream().noneMatch(p -> (p + " ").startsWith(name + " ")))
                .forEach(programs::add);
    }

    /// Names the program that a mount needs. The version that it is set to is only known in the run's namespace.
    private Optional<String> program(Assessment cluster, MountLocation mount) {
        return mount.namespace().equals(home())
                ? cluster.mount(mount.path())
                        .map(m ->
                                m.next() instanceof NextStart.Row r ? r.plugin().fullName() : null)
                : cluster.snapshot().external().rows().stream()
                        .filter(r -> r.mount().equals(mount))
                        .map(ExternalMounts.Row::plugin)
                        .findFirst();
    }

    private Namespace home() {
        return plan.origin().namespace();
    }

    private Card wayBack() {
        Card card = Card.section("run-back", "");
        for (NextStep s : steps(Kind.GO_BACK)) {
            boolean recommended = best.equals(new Recommendation.Plan(s));
            card = recommended ? card.with(Line.plain("", button(s))) : card.with(button(s));
        }
        return card.empty() || !RunFacts.hangs(run)
                ? card
                : card.with(Line.muted(Messages.text("run.hangs.wait")));
    }

    Card rest() {
        Card card = Card.section("run-rest", Messages.text("run.rest"));
        for (NextStep s : steps(Kind.CONTINUE)) {
            String all = Plurals.of(plan.mounts().size(), "mount");
            String some = Messages.text("run.rest.of", s.mounts().size(), all);
            card = card.with(Line.plain(s.nodes().isEmpty() ? some : where(s), button(s)));
        }
        return card;
    }

    private static String where(NextStep step) {
        String mounts =
                step.mounts().size() == 1
                        ? step.mounts().getFirst().value()
                        : Plurals.of(step.mounts().size(), "mount");
        return step.nodes().isEmpty()
                ? mounts
                : Messages.text(
                        "reload.next.where",
                        mounts,
                        RunFacts.named(step.nodes().stream().map(PlannedNode::name).toList()));
    }

    /// Names the version to go back to, with its plugin if others go back too.
    private String version(NextStep step) {
        String version = Objects.requireNonNullElse(step.version(), "");
        return plugins(steps(Kind.GO_BACK)).size() > 1
                ? String.join(", ", plugins(List.of(step))) + " " + version
                : version;
    }

    private List<String> plugins(List<NextStep> back) {
        return back.stream()
                .flatMap(s -> s.mounts().stream())
                .flatMap(path -> now.cluster().flatMap(a -> a.mount(path)).stream())
                .map(m -> m.mount().plugin())
                .distinct()
                .toList();
    }

    private String words(NextStep step) {
        return switch (step.kind()) {
            case HEAL -> Messages.text("reload.next.heal", where(step));
            case RETRY -> Messages.text("reload.next.retry", where(step));
            case CONTINUE -> Messages.text("run.continue");
            case GO_BACK ->
                    step.version() == null
                            ? Messages.text("reload.next.unpin")
                            : Messages.text("reload.next.goBack", version(step));
            case STEP_DOWN -> Messages.text("reload.next.stepDown", step.nodes().getFirst().name());
        };
    }
}
