package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.text.Plurals;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// All mounts that serve no requests since a run, named in its plan or not. Every number of mounts that are down comes from here.
/// Pure.
///
/// @param places one for each mount and node; reloaded mounts first
public record Damage(List<Place> places) {
    /// A mount that is down at a node.
    ///
    /// @param node its name
    /// @param words the server's error text
    public record Place(MountLocation mount, String node, Part part, String words) {}

    public enum Part {
        /// A request of the run has named it.
        RELOADED,
        /// It is in the plan, but no request has named it yet.
        NOT_REQUESTED,
        /// It isn't in the plan.
        NOT_PLANNED
    }

    public Damage {
        places = List.copyOf(places);
    }

    /// Collects what is down by the newest evidence. A check after the verdict replaces all that was found before.
    public static Damage of(ReloadRun run) {
        return run.checkedAgain()
                .map(c -> of(run, c.down(), false))
                .orElseGet(() -> ofCellsAndSurvey(run));
    }

    /// Sorts the mounts that a later reading shows as down by their part in a run.
    public static Damage of(ReloadRun run, List<ReloadEvent.DownMount> down) {
        return of(run, down, false);
    }

    /// A later check can change the cells. For the run's end, pass [ReloadRun#atVerdict].
    public static Damage ofCellsAndSurvey(ReloadRun run) {
        return of(run, run.otherMounts().down(), run.cells().counts().down() > 0);
    }

    private static Damage of(ReloadRun run, List<ReloadEvent.DownMount> others, boolean cells) {
        if (!cells && others.isEmpty()) {
            return new Damage(List.of());
        }
        List<Place> found = new ArrayList<>();
        Set<ReloadEvent.DownMount.Key> known = new HashSet<>();
        Map<MountLocation, Integer> planned = new HashMap<>();
        for (int m = 0; m < run.plan().mounts().size(); m++) {
            MountLocation mount = run.plan().locate(run.plan().mounts().get(m));
            planned.put(mount, m);
            if (cells && run.cells().countsOfMount(m).down() > 0) {
                for (int n = 0; n < run.nodes().size(); n++) {
                    if (run.cells().at(new CellRef(m, n)).state() instanceof CellState.Down d) {
                        String node = run.nodes().get(n).name();
                        found.add(new Place(mount, node, part(run, m), d.words()));
                        known.add(new ReloadEvent.DownMount.Key(mount, node));
                    }
                }
            }
        }
        for (ReloadEvent.DownMount d : others) {
            if (known.add(d.key())) {
                Integer m = planned.get(d.mount());
                Part part = m == null ? Part.NOT_PLANNED : part(run, m);
                found.add(new Place(d.mount(), d.node(), part, d.words()));
            }
        }
        found.sort((a, b) -> a.part().compareTo(b.part()));
        return new Damage(found);
    }

    private static Part part(ReloadRun run, int mount) {
        return run.touched(mount) ? Part.RELOADED : Part.NOT_REQUESTED;
    }

    public boolean none() {
        return places.isEmpty();
    }

    /// Returns the mounts that are down at least at one node.
    public List<MountLocation> mounts() {
        return places.stream().map(Place::mount).distinct().toList();
    }

    public List<String> nodes() {
        return places.stream().map(Place::node).distinct().toList();
    }

    /// Counts the mounts that are down at a node.
    public int at(String node) {
        return (int) places.stream().filter(p -> p.node().equals(node)).count();
    }

    /// Formats `Down: auth/corp/, kv/.`, with the nodes if there are several.
    ///
    /// @param here the namespace from which the user looks
    public String list(Namespace here) {
        boolean one = nodes().size() == 1;
        return "Down: "
                + Plurals.some(
                        places.stream()
                                .map(p -> p.mount().seenFrom(here) + (one ? "" : " on " + p.node()))
                                .toList())
                + ".";
    }

    /// Formats `5 mounts are down on bao-3` or `auth/corp/ is down on 3 nodes`, without a period.
    ///
    /// @param here the namespace from which the user looks
    public String sentence(Namespace here) {
        return sentence(here, " is", " are");
    }

    /// Formats `5 mounts were down on bao-3`, if it isn't known how they are now.
    public String formerly(Namespace here) {
        return sentence(here, " was", " were");
    }

    private String sentence(Namespace here, String one, String many) {
        List<MountLocation> mounts = mounts();
        List<String> nodes = nodes();
        return (mounts.size() == 1
                        ? mounts.getFirst().seenFrom(here) + one
                        : Plurals.of(mounts.size(), "mount") + many)
                + " down on "
                + (nodes.size() == 1 ? nodes.getFirst() : Plurals.of(nodes.size(), "node"));
    }
}
