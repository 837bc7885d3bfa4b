package dev.reseat.vault.plugins;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The folder of a signed release of HashiCorp, such as each `+ent` plugin. It has the program, its metadata and signatures.
///
/// Vault verifies each such catalog entry when a node becomes active, and the node stays a standby or sealed if that fails (seen on
/// 2.0.1 with an entry in that form).
///
/// @param path below the plugin directory, as the entry's command has it
public record ReleaseFolder(String path, String program) {

    /// Says what depends on the folder, after the nodes that need it.
    public static final String STAKE =
            "A node without it can’t become active, so a failover can leave the cluster without an active node.";

    /// Vault puts the releases that it downloads itself there.
    private static final String DOWNLOADS = ".runtime/";

    /// Matches the end of a path. A shell takes all of its characters literally.
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:^|/)((?:\\.runtime/)?\\w[\\w.-]*_v?\\d+\\.[\\w.+-]+_[a-z]+_[a-z0-9]+)/(\\w[\\w.+-]*)$");

    /// Finds the folder in a command or path that ends with `NAME_VERSION_linux_amd64/NAME`.
    public static Optional<ReleaseFolder> in(String command) {
        Matcher form = FORM.matcher(command);
        return form.find()
                ? Optional.of(new ReleaseFolder(form.group(1), form.group(2)))
                : Optional.empty();
    }

    /// Finds the folder of an entry. If the token may not read the entry, only `+ent` shows that there is one, and not its name.
    public static Optional<ReleaseFolder> of(Plugin row, Catalog catalog) {
        if (row.builtin()
                || catalog.source(row).filter(s -> s != EntrySource.API).isPresent()
                || catalog.launch(row).filter(l -> !l.image().isEmpty()).isPresent()) {
            return Optional.empty();
        }
        Optional<String> file = catalog.file(row);
        if (file.isEmpty() && row.build().version().contains("+ent")) {
            return Optional.of(new ReleaseFolder("FOLDER", "PROGRAM"));
        }
        return file.flatMap(ReleaseFolder::in);
    }

    /// Returns true if a server has downloaded it. It is unknown whether each node does that itself.
    public boolean downloaded() {
        return path.startsWith(DOWNLOADS);
    }

    /// Returns the path of its program.
    public String file() {
        return path + "/" + program;
    }

    /// Tells how it gets to a node, as a sentence.
    public String cure(String node) {
        return "Copy the whole folder %s to the plugin directory of %s, with its metadata and signatures. Without them, the node can’t become active."
                .formatted(path, node);
    }
}
