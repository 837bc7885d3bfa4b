package dev.reseat.release;

import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the command of the servers' CLI for an entry that Reseat can't register itself.
final class RegisterLine {
    private RegisterLine() {}

    /// Leaves out arguments and variables, because they can be secrets.
    ///
    /// @param downloaded true if the server has downloaded the file from an image
    static String of(CatalogEntry entry, boolean downloaded, ServerTraits traits) {
        List<String> words =
                new ArrayList<>(List.of(traits.product().program(), "plugin", "register"));
        if (downloaded) {
            words.add("-oci");
        }
        words.add("-sha256=" + entry.build().sha256());
        words.add("-command=" + entry.command());
        if (!entry.build().version().isEmpty()) {
            words.add("-version=" + entry.build().version());
        }
        words.addAll(List.of(entry.type().word(), entry.name()));
        return words.stream().map(RegisterLine::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        return word.matches("[\\w.+@/=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
