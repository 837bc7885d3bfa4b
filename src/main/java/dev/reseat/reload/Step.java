package dev.reseat.reload;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;

/// One request of a plan.
public sealed interface Step {
    /// Number in the plan, from 0.
    int number();

    PlannedRequest wire();

    /// The node that gets the request.
    NodeAddress asked();

    /// The mounts that it reloads, as indexes into [ReloadPlan#mounts()].
    default List<Integer> mounts() {
        return List.of();
    }

    /// The mounts that must still be as planned when it is sent.
    default List<Integer> checked() {
        return mounts();
    }

    /// The nodes that it concerns, as indexes into [ReloadPlan#nodes()].
    List<Integer> nodes();

    /// Returns true for a reload by plugin name, which a server may end at the first mount that fails.
    default boolean byName() {
        return this instanceof Reload r && r.role() == Role.BY_NAME;
    }

    record Reload(
            int number,
            Role role,
            PlannedRequest wire,
            NodeAddress asked,
            List<Integer> mounts,
            List<Integer> nodes)
            implements Step {
        public Reload {
            mounts = List.copyOf(mounts);
            nodes = List.copyOf(nodes);
        }
    }

    /// Sets the version that a mount starts next, or all mounts of its plugin. The reloads of the plan follow.
    ///
    /// @param mount an index into [ReloadPlan#mounts()]
    /// @param version empty to remove a pin
    /// @param pin true for the pin of its plugin, which decides for all its mounts
    record SetVersion(
            int number,
            PlannedRequest wire,
            NodeAddress asked,
            int mount,
            String version,
            boolean pin,
            List<Integer> nodes)
            implements Step {
        public SetVersion {
            nodes = List.copyOf(nodes);
        }

        @Override
        public List<Integer> checked() {
            return List.of(mount);
        }

        /// Names what it changes: the path of the mount, or the plugin of the pin.
        public String subject(ReloadPlan plan) {
            PlannedMount m = plan.mounts().get(mount);
            return pin ? m.plugin() : m.path().value();
        }

        /// Returns the steps of a plan that set, move or remove a pin.
        public static List<SetVersion> pinsOf(ReloadPlan plan) {
            return plan.steps().stream()
                    .filter(step -> step instanceof SetVersion s && s.pin())
                    .map(SetVersion.class::cast)
                    .toList();
        }

        /// Returns true if its plugin was pinned to another version before.
        public boolean movesPin(ReloadPlan plan) {
            String former = plan.mounts().get(mount).pinned();
            return !former.isEmpty() && !former.equals(version);
        }

        /// Says what happens to that, after *was* or *to be*: `set to v1.0.0`.
        public String change() {
            return version.isEmpty() ? "unpinned" : (pin ? "pinned to " : "set to ") + version;
        }
    }

    /// Adds an entry to the plugin catalog or removes one.
    record ChangeCatalog(int number, PlannedRequest wire, NodeAddress asked, List<Integer> nodes)
            implements Step {
        public ChangeCatalog {
            nodes = List.copyOf(nodes);
        }
    }

    /// Moves a database connection to another version of its plugin, which starts at once. Beside a pin, the request only
    /// closes and opens it.
    ///
    /// @param connection an index into [ReloadTarget.Connections#connections()]
    record MoveConnection(
            int number, PlannedRequest wire, NodeAddress asked, int connection, List<Integer> nodes)
            implements Step {
        public MoveConnection {
            nodes = List.copyOf(nodes);
        }

        public String subject(ReloadPlan plan) {
            return plan.choice().target() instanceof ReloadTarget.Connections c
                    ? c.connections().get(connection).toString()
                    : "";
        }
    }

    /// Moves the pin of a database plugin. Its connections start that version when they open next.
    record PinConnections(int number, PlannedRequest wire, NodeAddress asked, List<Integer> nodes)
            implements Step {
        public PinConnections {
            nodes = List.copyOf(nodes);
        }
    }

    /// Makes the active node hand over to another one.
    record StepDown(int number, PlannedRequest wire, NodeAddress asked, List<Integer> nodes)
            implements Step {
        public StepDown {
            nodes = List.copyOf(nodes);
        }
    }

    enum Role {
        /// One mount, to test if it works at all.
        CANARY,
        /// A few mounts, once the canary is verified.
        FEW,
        /// A list of the remaining mounts.
        LIST,
        /// All mounts of a plugin by its name.
        BY_NAME
    }
}
