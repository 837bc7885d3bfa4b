package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.util.List;
import java.util.regex.Pattern;

/// Turns ssh's error into one sentence. ssh exits with 255 for every cause, so only its text tells them apart.
record SshErrors(String bastion) {
    private record Cause(String pattern, Kind kind, String sentence) {}

    private static final List<Cause> CAUSES =
            List.of(
                    new Cause(
                            "IDENTIFICATION HAS CHANGED|Host key for .* has changed|REVOKED HOST KEY",
                            Kind.HOST_KEY,
                            "The host key of %s has changed, so ask its administrator before you correct known_hosts."),
                    new Cause(
                            "Host key verification failed",
                            Kind.HOST_KEY,
                            "The host key of %s is unknown and wasn’t accepted."),
                    new Cause(
                            "Permission denied \\(|Too many authentication failures",
                            Kind.LOGIN,
                            "%s refused your SSH login, so check your user name, key or agent."),
                    new Cause(
                            "Could not resolve hostname",
                            Kind.UNREACHABLE,
                            "ssh can’t find %s, so check the name and your network or VPN."),
                    new Cause(
                            "connect to host|Connection (closed|reset|timed out)|kex_exchange_identification",
                            Kind.UNREACHABLE,
                            "ssh can’t reach %s, so check the port and your network or VPN."),
                    new Cause(
                            "cannot listen to port",
                            Kind.OTHER,
                            "Another program took the local port for %s, so try again."));

    TunnelFailure explain(String output) {
        for (Cause cause : CAUSES) {
            if (Pattern.compile(cause.pattern()).matcher(output).find()) {
                return new TunnelFailure(
                        cause.kind(), cause.sentence().replace("%s", bastion), output);
            }
        }
        return new TunnelFailure(
                Kind.OTHER,
                output.isEmpty()
                        ? "ssh ended without a message."
                        : "ssh failed: " + output.lines().toList().getLast(),
                output);
    }

    String prohibited() {
        return "%s doesn’t forward to a node, so ask its administrator about AllowTcpForwarding and PermitOpen."
                .formatted(bastion);
    }

    String late() {
        return "ssh didn’t log in to %s in time, so check your network and your login."
                .formatted(bastion);
    }
}
