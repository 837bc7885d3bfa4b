package dev.reseat.ui.kit.desktop;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Node;

/// Asks the user for a file. The event bubbles up to the window, which shows the dialog. It is answered before [Node#fireEvent]
/// returns, or never if the user cancels.
public final class FileQuestion extends Event {
    public static final EventType<FileQuestion> ASKED = new EventType<>(Event.ANY, "FILE_QUESTION");

    private static final long serialVersionUID = 1;

    private final transient Asked asked;
    private final transient Consumer<Answer> answered;

    /// The request.
    ///
    /// @param title heading of the dialog
    /// @param proposed name for a file to write; empty for a file to open
    /// @param kinds file types, default first; empty if any will do
    public record Asked(String title, String proposed, List<Kind> kinds) {
        public Asked {
            kinds = List.copyOf(kinds);
        }

        public boolean saves() {
            return !proposed.isEmpty();
        }

        /// Determines the file that the user means. A typed extension takes precedence over the selected file type. The extension
        /// of the proposed name doesn't.
        ///
        /// @param selected index of the file type that the user selected
        public Answer answer(Path chosen, int selected) {
            String name = String.valueOf(chosen.getFileName());
            int typed = kindOf(name);
            if (!saves() || kinds.isEmpty() || typed == selected) {
                return new Answer(chosen, selected, true);
            }
            if (typed >= 0 && !name.equals(proposed)) {
                return new Answer(chosen, typed, true);
            }
            String bare = typed < 0 ? name : name.substring(0, name.lastIndexOf('.'));
            String full = bare + "." + kinds.get(selected).extension();
            return new Answer(chosen.resolveSibling(full), selected, false);
        }

        private int kindOf(String name) {
            String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
            return kinds.stream().map(Kind::extension).toList().indexOf(extension);
        }
    }

    /// A file type, with its extension without the dot.
    public record Kind(String title, String extension) {}

    /// The user's answer.
    ///
    /// @param kind index of the file type; 0 if there are none
    /// @param confirmed true if the user selected exactly this file, and so agreed to replace it
    public record Answer(Path file, int kind, boolean confirmed) {}

    private FileQuestion(Asked asked, Consumer<Answer> answered) {
        super(ASKED);
        this.asked = asked;
        this.answered = answered;
    }

    public static void ask(Node from, Asked asked, Consumer<Answer> answered) {
        from.fireEvent(new FileQuestion(asked, answered));
    }

    public Asked asked() {
        return asked;
    }

    /// Answers with the file that the user selected.
    public void answer(Path file, int kind) {
        answered.accept(asked.answer(file, kind));
    }
}
