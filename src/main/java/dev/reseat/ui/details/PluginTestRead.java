package dev.reseat.ui.details;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.VBox;

/// Field for one test read that is tried on one mount, and saved for all mounts of its plugin.
public final class PluginTestRead extends VBox {
    /// @param mount the one to try it on; may have no value
    public PluginTestRead(DetailsModel model, ObservableValue<MountPath> mount) {
        getChildren()
                .add(
                        new TestReadPart(
                                "reload-test",
                                Messages.text("details.test"),
                                "details.test.why.all",
                                model.pluginRead));
        mount.subscribe(now -> {
            if (now != null) {
                model.testPluginOf(now);
            }
        });
    }
}
