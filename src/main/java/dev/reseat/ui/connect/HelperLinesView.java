package dev.reseat.ui.connect;

import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.state.TunnelPrompts;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javafx.scene.layout.VBox;

/// Shows what `kubectl`, its credential helper or `ssh` tells the user, such as a login page and its code.
public final class HelperLinesView extends VBox {
    private static final Pattern LINK = Pattern.compile("https?://\\S*[^\\s.,;:)\"']");

    private final TunnelPrompts prompts;
    private final CardStack stack;

    /// @param left moves the focus on when the lines go
    public HelperLinesView(TunnelPrompts prompts, Runnable left) {
        this.prompts = prompts;
        this.stack = new CardStack("banners", left);
        getChildren().add(stack);
        prompts.linesProperty()
                .subscribe(output -> {
                    stack.show(output.lines().isEmpty() ? List.of() : List.of(card(output)));
                    Visibility.show(this, !output.lines().isEmpty());
                });
    }

    /// Highlights the card only if it has a link for the user to open. Failures have their own banner.
    private Card card(TunnelPrompts.Output output) {
        String text = String.join("\n", output.lines());
        List<String> links = LINK.matcher(text).results().map(MatchResult::group).toList();
        Card card =
                Card.banner(
                                "helper-lines",
                                links.isEmpty() ? Tone.NEUTRAL : Tone.ATTENTION,
                                Messages.text("connect.helper.says", output.program()))
                        .with(new TextLine(TextLine.Mark.CODE, text));
        if (!links.isEmpty()) {
            String link = links.getLast();
            Runnable open = () -> OpenLink.ask(this, link, () -> TextClipboard.copy(link));
            card =
                    card.with(
                            Action.plain("helper-open", Messages.text("connect.helper.open"), open)
                                    .about(link));
        }
        return card.with(
                Action.copy("helper-copy", text),
                Action.close("helper-close", prompts::forgetLines));
    }
}
