package dev.reseat.ui.text;

/// Colors with a meaning, the most serious last. Always shown with a word that says the same.
public enum Tone {
    NEUTRAL("neutral"),
    ACCENT("accent"),
    SUCCESS("success"),
    SUCCESS_OUTLINE("success-outline"),
    ATTENTION("attention"),
    DANGER_OUTLINE("danger-outline"),
    UNKNOWN("unknown"),
    DANGER("danger");

    private final String styleClass;

    Tone(String styleClass) {
        this.styleClass = styleClass;
    }

    public String styleClass() {
        return "tone-" + styleClass;
    }
}
