package dev.reseat.cli;

import dev.reseat.profile.EnvironmentReader;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.session.Connection;
import dev.reseat.text.ShellWords;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Leads printed commands to another node, because the one at the connection's address has stopped serving.
///
/// @param act what the user changes before a command reaches that node; empty if nothing
record OtherNodeAddress(NodeAddress from, NodeAddress to, Optional<ManualStep> act) {
    /// Returns empty if the connection's address still serves.
    static Optional<OtherNodeAddress> of(
            Invocation call, ClusterOptions where, Connection on, ClusterSnapshot now) {
        return on.detour(now)
                .filter(_ -> where.practice == null)
                .map(to ->
                        new OtherNodeAddress(on.address(), to, act(call, where, on.address(), to)));
    }

    private static Optional<ManualStep> act(
            Invocation call, ClusterOptions where, NodeAddress from, NodeAddress to) {
        if (where.connection != null) {
            return act(
                    "%s doesn’t serve now. If the connection %s has no other address, add %s to it in the window."
                            .formatted(from, where.connection, to),
                    "");
        }
        Sourced<String> set = EnvironmentReader.address(call.environment().variables());
        if (set == null) {
            return Optional.empty();
        }
        return act(
                "%s doesn’t serve now. Set %s to another node, and keep your token for it."
                        .formatted(from, set.from()),
                call.environment().windows()
                        ? "$env:%s = %s"
                                .formatted(set.from(), ShellWords.powerShellQuoted(to.value()))
                        : "export %s=%s".formatted(set.from(), call.quoted(to.value())));
    }

    private static Optional<ManualStep> act(String text, String command) {
        return Optional.of(
                new ManualStep(
                        ManualStep.Kind.CHANGE_ADDRESS,
                        text,
                        List.of(),
                        Optional.empty(),
                        command));
    }

    /// Changes the address of a command. The name to confirm follows, because an unsaved connection is named after its host.
    void apply(ShellCommand command) {
        if (command.replace("--address", from.value(), to.value())) {
            command.replace("--confirm", name(from), name(to));
        }
    }

    private static String name(NodeAddress address) {
        return SavedConnection.of(Map.of("address", address.value())).name();
    }
}
