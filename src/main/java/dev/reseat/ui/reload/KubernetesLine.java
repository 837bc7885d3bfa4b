package dev.reseat.ui.reload;

import dev.reseat.session.Connection;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.vault.Tunnel;
import java.util.Optional;
import javafx.scene.control.Label;

/// Names context, namespace and StatefulSet in a dialog that confirms a change. Hidden outside Kubernetes.
public final class KubernetesLine extends Label {
    public KubernetesLine() {
        getStyleClass().addAll("code", "muted");
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
    }

    public void show(Optional<Connection> connection) {
        setText(
                connection
                        .flatMap(Connection::kubernetes)
                        .map(Tunnel.Kubernetes::label)
                        .orElse(""));
        Visibility.show(this, !getText().isEmpty());
    }
}
