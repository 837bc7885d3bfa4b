package dev.reseat.practice.state;

import java.time.Duration;

/// A problem at one node, which the user chooses.
public enum Fault implements Option {
    LACKS_NEW_FILES(
            "lacks-new-files",
            "lacks the new file",
            "The new plugin binary is missing from its plugin directory."),

    SLOW("slow", "is slow", "It starts a plugin in six seconds and answers in half a second."),

    SEALED("sealed", "is sealed", "It restarted and hasn’t been unsealed."),

    LOSES_ANSWERS(
            "loses-answers",
            "loses the answer",
            "It reloads, but the connection drops before it can answer."),

    STEPS_DOWN(
            "steps-down",
            "steps down in mid reload",
            "If it is active, another node takes over right after the first reload.");

    @SuppressWarnings("ImmutableEnumChecker") // a record of texts
    private final Words words;

    Fault(String id, String title, String sentence) {
        words = new Words(id, title, sentence);
    }

    public static Fault of(String id) {
        return Option.of(values(), id);
    }

    @Override
    public Words words() {
        return words;
    }

    public void applyTo(Node node) {
        node.add(this);
        switch (this) {
            case SEALED, LOSES_ANSWERS -> {}
            case LACKS_NEW_FILES -> node.loseNewFiles();
            case SLOW -> {
                node.hearsAfter(Duration.ofMillis(138));
                node.files().replaceAll((_, file) -> file.starting(Duration.ofSeconds(6)));
            }
            case STEPS_DOWN -> {
                if (node.isActive()) {
                    node.cluster().leadership().arm(Leadership.Moment.AFTER_RELOAD);
                }
            }
        }
    }
}
