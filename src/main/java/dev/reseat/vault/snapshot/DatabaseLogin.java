package dev.reseat.vault.snapshot;

/// Tells which connections share a database's host, or a login there. It belongs in no plan or file, because it lets one guess both.
///
/// @param host a hash of the address
/// @param login a hash of the address with the user
public record DatabaseLogin(int host, int login) {
    public static DatabaseLogin of(String host, String user) {
        return new DatabaseLogin(host.hashCode(), (user + "@" + host).hashCode());
    }

    /// Leaves out the hashes.
    @Override
    public String toString() {
        return "a database login";
    }
}
