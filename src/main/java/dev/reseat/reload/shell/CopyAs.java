package dev.reseat.reload.shell;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Formats a request for pasting elsewhere. The token and the values of a registration are always variables. Commands pass
/// them by standard input, because other users could read an argument in the process list.
public sealed interface CopyAs permits PosixShell, PowerShell {
    /// For bash, zsh and other POSIX shells.
    CopyAs BASH = new PosixShell();

    /// For Windows PowerShell 5.1 and later.
    CopyAs POWERSHELL = new PowerShell();

    /// Formats a `curl` command (7.55 or later) that sends the same request.
    String curl(PlannedRequest wire, NodeAddress node);

    /// Formats a command for the servers' CLI, which reads the same JSON from standard input.
    ///
    /// @param program `vault` or `bao`
    String cli(String program, PlannedRequest wire, NodeAddress node);

    /// Formats a request so that it reaches a node of a plan, also through the plan's tunnel.
    static String reaching(
            ReloadPlan plan, NodeAddress node, Function<NodeAddress, String> request) {
        String bastion = plan.origin().bastion();
        return PodCommands.of(plan)
                .map(pods -> pods.forwarded(node, request))
                .orElseGet(() ->
                        bastion.isEmpty()
                                ? request.apply(node)
                                : new BastionCommands(bastion).forwarded(node, request));
    }

    /// Formats the request line, headers and body as they are sent, without the token.
    static String http(PlannedRequest wire) {
        String headers =
                wire.headers().stream()
                        .map(h -> h.name() + ": " + HiddenCharacters.inName(h.value()) + "\n")
                        .collect(Collectors.joining());
        return wire.method() + " " + wire.path() + "\n" + headers + "\n" + wire.body();
    }

    /// Returns the variables that a command needs besides the token.
    static List<String> variables(PlannedRequest wire) {
        return CommandParts.variables(wire);
    }
}
