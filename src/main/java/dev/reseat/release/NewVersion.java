package dev.reseat.release;

import dev.reseat.reload.plan.Inheritance;
import dev.reseat.reload.plan.LatestMounts;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.EntrySource;
import dev.reseat.vault.Plugin;
import dev.reseat.vault.PluginType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Fits a new version of a plugin to the versions that a cluster has. Pure.
///
/// @param name the plugin's name in the catalog
public record NewVersion(PluginType type, String name, Assessment cluster) {
    /// A registered version and the name of its file.
    private record Old(String version, String file) {}

    /// Returns the way in which the new version gets into the catalog: like the highest declared one, if there is any.
    public EntrySource way() {
        return catalog()
                .flatMap(c -> c.newestDeclared(type, name).flatMap(c::source))
                .orElse(EntrySource.API);
    }

    /// Returns true if the new version can name an image.
    public boolean takesImage() {
        return way() == EntrySource.DECLARED_IMAGE || cluster.snapshot().traits().registersImages();
    }

    /// Reads the settings that the new version takes over. Empty if the plugin has no external version. Blocks.
    public Optional<Inheritance> inherit(Cluster server) {
        return Inheritance.read(server, cluster, type, name);
    }

    /// Fills in a form for a program, with the arguments of the version in use.
    ///
    /// @param version empty for the one that the program tells
    public VersionForm form(Program program, String version, Optional<Inheritance> inherited) {
        String number = version.isBlank() ? program.version() : version;
        String arguments = inherited.map(VersionForm::argumentsOf).orElse("");
        return new VersionForm(
                type,
                name,
                number,
                program.sha256(),
                fileName(program, number),
                arguments,
                "",
                "",
                inherited);
    }

    /// Names the mounts that start a form's version as soon as it is in the catalog, as sentences. Empty if there are none.
    public Optional<String> followers(VersionForm form) {
        return LatestMounts.following(cluster, type, name, form.listedVersion());
    }

    /// Returns why a form can't get into the catalog, as a sentence. Empty if it can.
    public Optional<String> problem(VersionForm form) {
        return form.problem(way());
    }

    /// Returns the declaration that a form describes. Empty if that isn't complete, or if the plugin isn't declared.
    public Optional<Declaration> declaration(VersionForm form) {
        return catalog()
                .filter(_ -> problem(form).isEmpty())
                .flatMap(c -> Declaration.of(form.block(), c));
    }

    /// Proposes the name of a program's file on the servers. A file that isn't packed keeps its name, because the user may
    /// have copied it there already, unless another program of the catalog has that name.
    public String fileName(Program program, String version) {
        String own = FileNames.last(program.name());
        boolean taken =
                catalog().filter(c -> !c.rivals(own, program.sha256()).isEmpty()).isPresent();
        return way() == EntrySource.DECLARED_IMAGE || !(program.packed() || taken)
                ? own
                : followingName(program, version);
    }

    /// Proposes the name under which to save a program: the form's, unless that is only the name of the download.
    public String nameToSave(Program program, VersionForm form) {
        String entered = form.command().strip();
        boolean download = !program.packed() && entered.equals(program.name());
        return download || entered.isEmpty()
                ? followingName(program, form.version())
                : FileNames.last(entered);
    }

    /// Makes a name like that of the old version's file, or else like the program's own. It always has the version, so that
    /// the old file stays.
    private String followingName(Program program, String version) {
        String listed = VersionForm.listed(version);
        Old model = old().filter(_ -> !listed.isEmpty()).orElse(new Old("", program.name()));
        String following = FileNames.following(model.file(), model.version(), listed);
        return following.isEmpty() ? "plugin" : following;
    }

    /// Returns what speaks for and against a program, also in comparison with the old version.
    public List<Finding> findings(Program program) {
        List<Finding> all = new ArrayList<>(program.findings());
        String processor = program.platform().processor();
        List<String> names = new ArrayList<>(List.of(program.name(), program.shippedAs()));
        old().ifPresent(old -> names.add(old.file()));
        for (String file : names) {
            Optional<String> other =
                    FileNames.processor(file).filter(told -> !told.equals(processor));
            if (other.isPresent() && !processor.isEmpty()) {
                all.add(
                        new Finding(
                                Finding.Code.OTHER_PROCESSOR,
                                "It’s built for %s, but the name %s says %s. Check your servers with uname -m."
                                        .formatted(processor, file, other.get())));
                break;
            }
        }
        return all;
    }

    /// Finds the version in use. If its file is unknown, takes the highest whose file is known.
    private Optional<Old> old() {
        return catalog()
                .flatMap(c ->
                        Stream.concat(
                                        Inheritance.inUse(cluster, type, name).stream(),
                                        c.versions(type, name).stream())
                                .flatMap(row -> old(c, row).stream())
                                .findFirst());
    }

    private static Optional<Old> old(Catalog catalog, Plugin row) {
        return catalog.file(row).map(file -> new Old(row.build().version(), file));
    }

    private Optional<Catalog> catalog() {
        return cluster.snapshot().catalog().known();
    }
}
