package dev.reseat.ui.details;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReports;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Presses each button of the advice in a mount's details, and notes which step it plans.
public final class DetailsButtons implements DetailsActions, DetailsHost {
    private final List<FollowUp> steps = new ArrayList<>();
    private Optional<FollowUp> blue = Optional.empty();

    private String blueText = "";

    private DetailsButtons() {}

    public static DetailsButtons of(Assessment now, MountPath mount, AdviceSource advice) {
        DetailsButtons buttons = new DetailsButtons();
        MountFacts facts =
                MountFacts.of(now, now.mount(mount).orElseThrow(), NodeReports.NONE, advice);
        for (Action action :
                facts.cards(new Panel(buttons, ZoneOffset.UTC, _ -> false)).getFirst().actions()) {
            action.run().run();
            if (action.kind() == Action.Kind.RECOMMENDED) {
                buttons.blue = Optional.of(buttons.steps.getLast());
                buttons.blueText = action.text();
            }
        }
        return buttons;
    }

    /// The words of the blue button.
    public String blueText() {
        return blueText;
    }

    public List<FollowUp> steps() {
        return steps;
    }

    public Optional<FollowUp> blue() {
        return blue;
    }

    @Override
    public void follow(FollowUp step, boolean recommended) {
        steps.add(step);
    }

    @Override
    public DetailsHost host() {
        return this;
    }

    @Override
    public NodeNames names() {
        return NodeNames.WHOLE;
    }

    @Override
    public boolean selected(List<MountPath> mounts) {
        return false;
    }

    @Override
    public boolean askingNodes() {
        return false;
    }

    @Override
    public void open(DetailsTarget target) {}

    @Override
    public void unfold(String id) {}

    @Override
    public void toggle(List<MountPath> mounts) {}

    @Override
    public void hide(Node node) {}

    @Override
    public void askNodes() {}

    @Override
    public void copyReport(RunId run) {}

    @Override
    public void reload(List<MountPath> mounts) {}

    @Override
    public void move(List<MountPath> mounts, String version) {}

    @Override
    public void register(DetailsTarget.OfPlugin plugin, List<MountPath> mounts) {}

    @Override
    public void change(ReloadTarget target) {}

    @Override
    public void open(RunId run) {}

    @Override
    public void accept(NodeAddress node) {}

    @Override
    public void routesChanged() {}

    @Override
    public void changeRoute() {}
}
