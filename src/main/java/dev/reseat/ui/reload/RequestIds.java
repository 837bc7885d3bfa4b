package dev.reseat.ui.reload;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.scene.layout.VBox;

/// Identifies the newest requests of a run for a search in the server's audit log.
public final class RequestIds extends VBox {
    private final int most;
    private List<AuditTrail.Entry> listed = List.of();

    public RequestIds(int most) {
        this.most = most;
        getStyleClass().add("reload-part");
        Visibility.show(this, false);
    }

    public void show(RunView shown) {
        List<AuditTrail.Entry> all = AuditTrail.of(shown);
        if (all.equals(listed)) {
            return;
        }
        listed = all;
        List<AuditTrail.Entry> found = all.subList(Math.max(0, all.size() - most), all.size());
        getChildren().setAll(PanelWidgets.section(Messages.text("reload.requestIds")));
        found.stream()
                .filter(e -> !e.id().isEmpty())
                .forEach(e -> getChildren().add(PanelWidgets.words(e.id(), "code", "subtle")));
        List<AuditTrail.Entry> without = found.stream().filter(e -> e.id().isEmpty()).toList();
        if (!without.isEmpty()) {
            String none = Messages.text("reload.requestIds.none", without.size());
            getChildren().add(PanelWidgets.words(none, "muted"));
            without.forEach(
                    e -> getChildren().add(PanelWidgets.words(e.where(), "code", "subtle")));
        }
        if (all.size() > most) {
            String more = Messages.text("reload.requestIds.more", all.size() - most);
            getChildren().add(PanelWidgets.words(more, "muted"));
        }
        Visibility.show(this, !found.isEmpty());
    }
}
