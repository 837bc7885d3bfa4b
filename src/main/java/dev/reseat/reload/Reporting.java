package dev.reseat.reload;

import java.util.List;

/// The use that a plan makes of the reports which Vault Enterprise keeps on a global reload.
///
/// @param raftIds one for each node of the plan; empty where it is unknown
/// @param required true if a missing report stops the run
public record Reporting(Mode mode, List<String> raftIds, boolean required) {

    public static final Reporting NONE = new Reporting(Mode.NONE, List.of(), false);

    /// Journals and exports contain these names: never change them.
    public enum Mode {
        /// The reload has no reports, or an earlier release has planned it.
        NONE,
        /// Each node of the plan should report once, and no other node.
        COUNTED,
        /// Nodes outside the plan may report too, so no number proves that all have.
        UNCOUNTED,
        /// The token may not read the reports.
        DENIED
    }

    public Reporting {
        raftIds = List.copyOf(raftIds);
    }

    public boolean applies() {
        return mode != Mode.NONE;
    }

    public boolean counted() {
        return mode == Mode.COUNTED;
    }
}
