package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import dev.reseat.vault.snapshot.NamespaceTree.Closed;
import dev.reseat.wave.Lanes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Finds the namespaces below another one, level by level, a few at a time.
public record NamespaceReader(ReadClient client, NodeAddress at, int most) {
    private static final int DEEPEST = 12;

    /// @param why the denied request, if these are only the children that the token can access
    private record Level(List<Child> children, List<Closed> why) {}

    /// Lists the namespaces below one.
    ///
    /// @throws RequestFailedException if nothing at all can be listed
    public NamespaceTree below(Namespace top) throws RequestFailedException {
        List<Child> found = new ArrayList<>();
        Level first = look(top);
        List<Closed> closed = new ArrayList<>(first.why());
        List<Child> level = first.children();
        boolean cut = false;
        for (int depth = 1; !level.isEmpty(); depth++) {
            List<Child> taken = level.subList(0, Math.min(level.size(), most - found.size()));
            cut = taken.size() < level.size() || depth >= DEEPEST;
            found.addAll(taken);
            if (cut) {
                break;
            }
            level = next(taken, closed);
        }
        found.sort(Comparator.comparing(Child::namespace));
        closed.sort(Comparator.comparing(Closed::namespace));
        return new NamespaceTree(top, found, closed, cut);
    }

    private List<Child> next(List<Child> parents, List<Closed> closed) {
        List<Child> children = new ArrayList<>();
        for (Level level : new Lanes().map(parents, this::lookInto)) {
            children.addAll(level.children());
            closed.addAll(level.why());
        }
        return children;
    }

    private Level lookInto(Child parent) {
        try {
            return look(parent.namespace());
        } catch (RequestFailedException u) {
            return new Level(List.of(), List.of(new Closed(parent.namespace(), u.why())));
        }
    }

    private Level look(Namespace parent) throws RequestFailedException {
        try {
            return new Level(listed(parent), List.of());
        } catch (RequestFailedException u) {
            if (!(u.why() instanceof VaultFailure.Denied)) {
                throw u;
            }
            List<Child> accessible = accessible(parent);
            if (accessible.isEmpty()) {
                throw u;
            }
            return new Level(accessible, List.of(new Closed(parent, u.why())));
        }
    }

    private List<Child> listed(Namespace parent) throws RequestFailedException {
        RequiredRight right =
                new RequiredRight(
                        "list", (parent.root() ? "" : parent.path() + "/") + "sys/namespaces");
        JsonNode data = client.keys(ReadRequest.get(at, "sys/namespaces").needs(right).in(parent));
        List<Child> children = new ArrayList<>();
        for (JsonNode key : data.path("keys")) {
            boolean locked =
                    data.path("key_info").path(key.asString("")).path("locked").asBoolean(false);
            below(parent, key.asString(""))
                    .ifPresent(child -> children.add(new Child(child, locked)));
        }
        return children;
    }

    /// Converts a key to a namespace. Empty if it isn't below the parent, which would cause an endless search, or if a
    /// header can't contain it unchanged.
    private static Optional<Namespace> below(Namespace parent, String key) {
        String name = key.replaceAll("^/+|/+$", "");
        Namespace child = parent.child(name);
        String sent = HiddenCharacters.original(name);
        boolean carried =
                ServerJson.whole(name)
                        && sent.equals(sent.strip())
                        && sent.chars().noneMatch(Character::isISOControl);
        return carried && child.depth() > parent.depth() ? Optional.of(child) : Optional.empty();
    }

    /// Lists the children that the token's policies allow access to. Every token may request this.
    private List<Child> accessible(Namespace parent) {
        List<Child> children = new ArrayList<>();
        try {
            ReadRequest q = ReadRequest.get(at, "sys/internal/ui/namespaces").in(parent);
            for (JsonNode key : client.ask(q).data().path("keys")) {
                below(parent, key.asString(""))
                        .ifPresent(child -> children.add(new Child(child, false)));
            }
        } catch (RequestFailedException u) {
            // The earlier denial is more useful to the user.
            return List.of();
        }
        return List.copyOf(children);
    }
}
