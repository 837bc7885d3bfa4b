package dev.reseat.vault.address;

/// A namespace by its path from the root, without slashes at the ends.
///
/// @param path empty for the root namespace
public record Namespace(String path) implements Comparable<Namespace> {
    /// The only namespace on servers without namespaces.
    public static final Namespace ROOT = new Namespace("");

    public Namespace {
        path = path.strip().replaceAll("^/+|/+$", "");
        if (path.equals("root")) {
            path = "";
        }
    }

    public boolean root() {
        return path.isEmpty();
    }

    public String label() {
        return root() ? "root" : path;
    }

    /// Returns a direct child by the key in the server's list, such as `team1/`.
    public Namespace child(String key) {
        return new Namespace(path + "/" + key);
    }

    public int depth() {
        return root() ? 0 : path.split("/", -1).length;
    }

    /// Sorts by path segments, so each namespace comes before its children.
    @Override
    public int compareTo(Namespace other) {
        return path.replace('/', '\0').compareTo(other.path.replace('/', '\0'));
    }
}
