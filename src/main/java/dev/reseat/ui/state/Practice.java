package dev.reseat.ui.state;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.snapshot.Assessment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Starts and stops practice clusters, one at a time. All calls except the lists of options block.
public interface Practice {
    /// An option for the user.
    ///
    /// @param id for the methods that start a cluster
    record Entry(String id, String title, String sentence) {}

    /// The copy of a cluster: names and versions without secrets.
    interface Copy {
        /// Product and version of the copied server.
        String copied();

        /// Product and version of the server that answers in its place.
        String simulated();

        List<String> nodes();

        /// Returns the content of a file with this copy.
        ///
        /// @param names false to replace the names of nodes, mounts, plugins and namespaces
        /// @throws IOException if Reseat couldn't open that file again; the message is a clause about it
        byte[] file(boolean names) throws IOException;
    }

    sealed interface Started {
        record At(ServerAddress server, Token token) implements Started {}

        /// The cluster could not start.
        record Not(String why) implements Started {}
    }

    /// The servers that can be simulated, default first; never empty.
    List<Entry> servers();

    /// The failures that can be simulated; never empty. The first one is *no failure*.
    List<Entry> badDays();

    /// The failures that a single node can have.
    List<Entry> faults();

    /// Copies what a window shows of a cluster.
    Copy copy(Assessment shown);

    /// Starts a cluster and stops an earlier one.
    Started start(String serverId, String badDayId);

    /// Starts the copy of a cluster and stops an earlier one.
    Started start(PracticeStart copy);

    /// Starts the copy that a file holds, and stops an earlier cluster.
    Started start(Path copy);

    /// Copies a new program to all nodes, except those that lack one already.
    void copyProgram(String command, String sha256);

    /// Copies the programs of all versions in the catalog to a node, as an administrator does on a real server.
    void copyPrograms(String node);

    /// Stops the cluster at an address, unless another one has started since.
    void stop(NodeAddress address);
}
