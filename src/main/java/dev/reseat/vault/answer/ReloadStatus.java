package dev.reseat.vault.answer;

import java.util.List;

/// Status of a cluster-wide reload on Vault Enterprise. Its reports have opaque ids that don't identify nodes. There is no
/// list of expected reports and no end marker.
public record ReloadStatus(List<Report> reports) {
    /// The report of one participant. An empty error means success.
    public record Report(String participant, String error) {}

    public ReloadStatus {
        reports = List.copyOf(reports);
    }

    public long errors() {
        return reports.stream().filter(r -> !r.error().isEmpty()).count();
    }
}
