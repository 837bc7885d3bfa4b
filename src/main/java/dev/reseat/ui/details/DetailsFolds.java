package dev.reseat.ui.details;

import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.scene.layout.VBox;

/// Reseat's tools below the facts of an item, each in a fold with a gray summary. A fold stays open from mount to mount, except
/// the server's answer, which costs a request.
final class DetailsFolds extends VBox {
    private final DetailsModel model;
    private final CardView sharers = new CardView("details-sharing");
    private final CardView checks = new CardView("details-checked");
    private final Fold sharing =
            Fold.row("details-sharing-fold", Messages.text("details.sharing"), () -> sharers);
    private final Fold reasons = Fold.row("details-checked-fold", "", () -> checks);
    private final Fold test;
    private final Fold raw;

    DetailsFolds(DetailsModel model) {
        this.model = model;
        this.test =
                Fold.row(
                        "details-test-fold",
                        Messages.text("details.test.title"),
                        () ->
                                new TestReadPart(
                                        "details-test", "", "details.test.why", model.testRead));
        this.raw =
                Fold.row(
                        "details-raw-fold", Messages.text("details.raw"), () -> new RawPart(model));
        getStyleClass().add("details-folds");
        raw.summary(Messages.text("details.raw.summary"));
        raw.fill(model::askRaw);
        model.detailsHistory.openedProperty().addListener((_, _, _) -> raw.open(false));
        model.testRead.property().subscribe(_ -> showTestRead());
        getChildren().setAll(sharing, test, reasons, raw);
    }

    private void showTestRead() {
        String saved = model.testRead.saved();
        test.summary(saved.isEmpty() ? Messages.text("details.test.unset") : saved);
    }

    void show(DetailsContent content) {
        Visibility.show(raw, !content.topics().isEmpty());
        if (!(content instanceof MountFacts mount)) {
            List.of(sharing, test, reasons).forEach(fold -> Visibility.show(fold, false));
            return;
        }
        Visibility.show(sharing, !mount.sharing().isEmpty());
        sharing.summary(Plurals.of(mount.sharing().size(), "mount"));
        sharing.fill(() -> sharers.show(mount.sharingCard(model.panel())));
        Visibility.show(test, mount.testable());
        showTestRead();
        Card why = mount.reasonsCard();
        Visibility.show(reasons, !why.empty());
        reasons.title(mount.reasonsTitle(), "");
        reasons.fill(() -> checks.show(why));
    }
}
