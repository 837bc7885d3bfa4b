package dev.reseat.reload.journal;

/// Formats in which a run is exported as text, in the order of the file dialog. No export has secrets, because plans and events have none.
public enum ReportFormat {
    /// One page for a change ticket.
    MARKDOWN("md"),
    /// One row per cell, for spreadsheets.
    CSV("csv"),
    /// Plan, events, cells and verdict, for programs.
    JSON("json");

    private final String extension;

    ReportFormat(String extension) {
        this.extension = extension;
    }

    /// File name extension without the dot.
    public String extension() {
        return extension;
    }
}
