package dev.reseat.ui.reload.plan;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.shell.CopyAs;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The exact requests of a plan, one at a time, with a menu to copy them in several formats.
public final class RequestView extends VBox {
    private static final int COLUMNS = 40;
    private static final int MOST_ROWS = 14;

    private final TextArea text = new TextArea();
    private final Label page = new Label();
    private final Label variables = PanelWidgets.words("", "muted");
    private final Button back = new Button("‹");
    private final Button on = new Button("›");
    private final HBox pager = new HBox(back, page, on);
    private final MenuButton copy = new MenuButton(Messages.text("reload.copyAs"));
    private @Nullable ReloadPlan plan;
    private int number;

    public RequestView(String id) {
        this(id, System.getProperty("os.name", "").startsWith("Windows"));
    }

    RequestView(String id, boolean windows) {
        setId(id);
        getStyleClass().add("reload-part");
        text.setId(id + "-text");
        text.setEditable(false);
        text.setWrapText(true);
        text.getStyleClass().addAll("code", "reload-request");
        text.setAccessibleText(Messages.text("reload.request"));
        page.getStyleClass().add("muted");
        page.setId(id + "-page");
        turn(back, id + "-back", Messages.text("reload.request.back"), -1);
        turn(on, id + "-on", Messages.text("reload.request.on"), 1);
        pager.getStyleClass().add("reload-pager");
        HBox head =
                PanelWidgets.row(
                        "reload-request-head",
                        PanelWidgets.section(Messages.text("reload.request")),
                        PanelWidgets.space(),
                        pager,
                        copy);
        getChildren().setAll(head, text, variables);
        variables.setId(id + "-variables");
        menu(windows);
    }

    private void turn(Button button, String id, String label, int by) {
        button.setId(id);
        button.getStyleClass().add("icon-button");
        button.setAccessibleText(label);
        button.setOnAction(_ -> {
            number += by;
            show();
        });
    }

    private void menu(boolean windows) {
        copy.setId("reload-copy");
        copy.setAccessibleText(copy.getText());
        copy.setMinWidth(USE_PREF_SIZE);
        // Windows users may also have bash, from Git or WSL.
        if (windows) {
            commands(CopyAs.POWERSHELL, "PowerShell", "-powershell");
        }
        commands(CopyAs.BASH, "bash", "");
        item("http", Messages.text("reload.copy.http"), s -> CopyAs.http(s.wire()));
        item("json", Messages.text("reload.copy.json"), s -> s.wire().body());
    }

    private void commands(CopyAs shell, String name, String id) {
        item(
                "curl" + id,
                Messages.text("reload.copy.command", "curl", name),
                s -> command(s, at -> shell.curl(s.wire(), at)));
        for (String program : List.of("vault", "bao")) {
            item(
                    program + id,
                    Messages.text("reload.copy.command", program, name),
                    s -> command(s, at -> shell.cli(program, s.wire(), at)));
        }
        copy.getItems().add(new SeparatorMenuItem());
    }

    private String command(Step step, Function<NodeAddress, String> request) {
        return CopyAs.reaching(Objects.requireNonNull(plan), step.asked(), request);
    }

    private void item(String id, String title, Function<Step, String> as) {
        Runnable action =
                () -> {
                    if (plan != null) {
                        TextClipboard.copy(as.apply(plan.steps().get(number)));
                    }
                };
        copy.getItems().add(PanelWidgets.menuItem("reload-copy-" + id, title, action));
    }

    public void show(ReloadPlan given) {
        plan = given;
        number = Math.clamp(number, 0, Math.max(0, given.steps().size() - 1));
        Visibility.show(this, !given.steps().isEmpty());
        show();
    }

    /// Returns enough rows for a typical request. Long ones scroll.
    private static int rows(String request) {
        int rows = request.lines().mapToInt(line -> 1 + line.length() / COLUMNS).sum();
        return Math.clamp(rows + 1, 6, MOST_ROWS);
    }

    private void show() {
        ReloadPlan shown = plan;
        if (shown == null || shown.steps().isEmpty()) {
            return;
        }
        int steps = shown.steps().size();
        Step step = shown.steps().get(number);
        String request = step.asked().value() + "\n" + CopyAs.http(step.wire());
        // Setting the same text would drop what the user has selected.
        if (!request.equals(text.getText())) {
            text.setText(request);
        }
        text.setPrefRowCount(rows(request));
        List<String> needed = CopyAs.variables(step.wire());
        variables.setText(Messages.text("reload.copy.variables", String.join(", ", needed)));
        Visibility.show(variables, !needed.isEmpty());
        page.setText(Messages.text("reload.request.page", number + 1, steps));
        Visibility.show(pager, steps > 1);
        back.setDisable(number == 0);
        on.setDisable(number == steps - 1);
    }
}
