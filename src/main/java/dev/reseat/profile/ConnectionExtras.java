package dev.reseat.profile;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Optional settings of a connection, as the user entered them; each may be empty. User names and passwords in URLs are removed.
///
/// @param addresses other addresses of the same cluster, separated by blanks
/// @param proxy empty for the environment's choice
/// @param note any text on one line
/// @param signInNamespace where the auth method is, `/` for the root; empty if it is in the connection's namespace
/// @param headers names of headers that a proxy before the server wants, separated by blanks; their values are secrets
public record ConnectionExtras(
        String addresses, String proxy, String note, String signInNamespace, String headers) {
    public ConnectionExtras {
        addresses =
                split(addresses)
                        .map(a -> new NodeAddress(a).value())
                        .collect(Collectors.joining(" "));
        proxy = ServerAddress.withoutUser(proxy.strip()).replaceAll("/+$", "");
        note = note.strip().replaceAll("\\s+", " ");
        signInNamespace = signInNamespace.strip();
        headers = headers.strip().replaceAll("\\s+", " ");
    }

    static Stream<String> split(String addresses) {
        return Stream.of(addresses.split("[\\s,;]+")).filter(a -> !a.isEmpty());
    }

    public List<String> headerNames() {
        return split(headers).toList();
    }

    public List<NodeAddress> others() {
        return split(addresses).map(NodeAddress::new).toList();
    }
}
