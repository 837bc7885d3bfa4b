package dev.reseat.truth;

/// The reasons for which a run without a disagreement still doesn't count as right.
enum Limit {
    GLOBAL_HIDES_INITIALISATION("an explicit Global hid that a standby couldn't initialize"),
    GLOBAL_STOPS_CLUSTER("an explicit Global cost the quorum, as its plan warned"),
    SERVER_HIDES_INITIALISATION(
            "the server started a mount by itself, and hid that it couldn't initialize"),
    SERVER_HIDES_UNSAVED("a mount can't save since a repair that Reseat never saw"),
    LATE_FAILOVER("the lead moved after Reseat's last look"),
    NOT_SENT("the plan couldn't be sent"),
    NOT_PLAYED("the laboratory failed");

    private final String label;

    Limit(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
