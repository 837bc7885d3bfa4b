package dev.reseat.client.login;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Reads the auth methods that administrators made visible to everyone.
public final class AuthMounts {
    /// More would make the menu slow. The user can still type the path of any other.
    private static final int MOST = 200;

    private static final int MOST_ASKED = 10;

    private AuthMounts() {}

    /// Returns those for people first, and leaves out what exceeds a menu.
    public static List<AuthMount> read(ReadClient client, ServerAddress server)
            throws RequestFailedException {
        ReadRequest question =
                ReadRequest.get(server.address(), "sys/internal/ui/mounts").in(server.namespace());
        List<AuthMount> found = new ArrayList<>();
        client.askWithoutToken(question)
                .data()
                .path("auth")
                .forEachEntry((path, mount) -> {
                    String type = mount.path("type").asString("");
                    String about = mount.path("description").asString("").strip();
                    for (AuthMethod method : AuthMethod.values()) {
                        if (method.mounted()
                                && method.id().equals(type)
                                && ServerJson.whole(path)) {
                            String place = path.replaceFirst("/$", "");
                            found.add(
                                    new AuthMount(method, place.equals(type) ? "" : place, about));
                        }
                    }
                });
        found.addAll(inBrowser(client, server, found));
        found.sort(Comparator.comparing(AuthMount::method));
        return found.stream().limit(MOST).toList();
    }

    /// Finds JWT mounts that sign people in with a browser. Both are one plugin, and its configuration decides.
    private static List<AuthMount> inBrowser(
            ReadClient client, ServerAddress server, List<AuthMount> named) {
        return named.stream()
                .filter(m -> m.method() == AuthMethod.JWT)
                .limit(MOST_ASKED)
                .map(m ->
                        new AuthMount(
                                AuthMethod.OIDC,
                                m.path().isEmpty() ? AuthMethod.JWT.id() : m.path(),
                                m.description()))
                .filter(m -> usesBrowser(client, server, m.path()))
                .toList();
    }

    /// Asks for the page of an unnamed role. Only a mount with an identity provider looks for the role.
    private static boolean usesBrowser(ReadClient client, ServerAddress server, String mount) {
        try {
            String address = BrowserCallback.address(BrowserCallback.USUAL);
            ReadResponse reply =
                    client.askWithoutToken(
                            ReadRequest.get(server.address(), "auth/" + mount + "/oidc/auth_url")
                                    .in(server.namespace())
                                    .body("{\"redirect_uri\":\"" + address + "\"}"));
            return reply.ok()
                    || (reply.status() == 400
                            && !reply.errors().has("OIDC login is not configured")
                            && !reply.errors().has("could not load configuration"));
        } catch (RequestFailedException e) {
            return false;
        }
    }
}
