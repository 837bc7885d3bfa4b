package dev.reseat.release;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.text.ShellWords;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.traits.Product;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the command of the servers' CLI for an entry that Reseat can't register itself.
final class RegisterLine {
    private RegisterLine() {}

    /// Writes it for an entry without a version. Leaves out arguments and variables, because they can be secrets.
    static String unversioned(CatalogEntry entry, Product product) {
        return line(
                product.program(),
                "plugin",
                "register",
                "-sha256=" + entry.build().sha256(),
                "-command=" + entry.command(),
                entry.type().word(),
                entry.name());
    }

    /// Writes it for a file from an image. `plugin register` accepts `-oci` but doesn't send it (observed with OpenBao 2.7.2).
    static String downloaded(CatalogEntry entry, Product product) {
        return line(
                product.program(),
                "write",
                Capabilities.entry(entry.type(), entry.name()),
                "oci=true",
                "sha256=" + entry.build().sha256(),
                "command=" + entry.command(),
                "version=" + entry.build().version());
    }

    private static String line(String... words) {
        return Stream.of(words).map(ShellWords::posix).collect(Collectors.joining(" "));
    }
}
