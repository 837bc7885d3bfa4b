package dev.reseat.vault.answer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Status of a cluster-wide reload on Vault Enterprise. Its reports have opaque ids that don't identify nodes. There is no
/// list of expected reports and no end marker.
public record ReloadStatus(List<Report> reports) {
    /// The report of one participant. An empty error means success.
    public record Report(String participant, String error) {
        public boolean failed() {
            return !error.isEmpty();
        }

        /// Returns the error without the frame that the server puts around it.
        public String words() {
            return error.replaceFirst("^1 error occurred:\\s+\\* ", "").strip();
        }
    }

    public static final ReloadStatus EMPTY = new ReloadStatus(List.of());

    public ReloadStatus {
        reports = List.copyOf(reports);
    }

    public long errors() {
        return reports.stream().filter(Report::failed).count();
    }

    /// Adds a later reading. Reports expire, so it removes none, and replaces no error.
    public ReloadStatus plus(ReloadStatus later) {
        Map<String, Report> all = new LinkedHashMap<>();
        reports.forEach(r -> all.put(r.participant(), r));
        later.reports.forEach(
                r -> all.merge(r.participant(), r, (old, now) -> old.failed() ? old : now));
        return new ReloadStatus(List.copyOf(all.values()));
    }
}
