package dev.reseat.ui.window;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.ui.details.DetailsHost;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;

/// Connects the details to the Reload panel, the results and the token's addresses.
record WindowDetailsHost(WindowModel window, Workspace workspace, ReloadFeature reload)
        implements DetailsHost {
    @Override
    public void reload(List<MountPath> mounts) {
        reload.reload().choose(mounts);
        workspace.focusReload();
    }

    @Override
    public void follow(FollowUp step, boolean recommended) {
        reload.reload().follow(step, recommended);
        workspace.focusReload();
    }

    @Override
    public void move(List<MountPath> mounts, String version) {
        reload.reload().move(mounts, version);
        workspace.focusReload();
    }

    @Override
    public void register(DetailsTarget.OfPlugin plugin, List<MountPath> mounts) {
        reload.newVersion()
                .open(
                        plugin.type(),
                        plugin.name(),
                        version -> {
                            window.readAgain();
                            // a database plugin has no mounts, and its details have the link that
                            // moves connections
                            if (!mounts.isEmpty()) {
                                move(mounts, version);
                            }
                        });
    }

    @Override
    public void change(ReloadTarget target) {
        reload.reload().change(target);
        workspace.focusReload();
    }

    @Override
    public void open(RunId run) {
        reload.history().open(run);
    }

    @Override
    public void accept(NodeAddress node) {
        window.addresses().accept(List.of(node));
    }

    @Override
    public void routesChanged() {
        window.readAgain();
    }

    @Override
    public void changeRoute() {
        window.changeRoute();
    }
}
