package dev.reseat.release;

import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.plan.InheritedSettings;
import dev.reseat.reload.plan.LatestMounts;
import dev.reseat.reload.plan.SameEntry;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Fits a new version of a plugin to the versions that a cluster has. Pure.
///
/// @param name the plugin's name in the catalog
/// @param overwrittenFile the file of this plugin in which a trial has just found another build
public record NewVersion(
        PluginType type, String name, Assessment cluster, Optional<String> overwrittenFile) {
    public NewVersion(PluginType type, String name, Assessment cluster) {
        this(type, name, cluster, Optional.empty());
    }

    /// A registered version and the name of its file.
    private record Old(String version, String file) {}

    /// Returns the way in which the new version gets into the catalog: like the highest declared one, or else like the highest.
    public EntrySource way() {
        return catalog()
                .flatMap(c ->
                        c.newestDeclared(type, name)
                                .or(() -> c.versions(type, name).stream().findFirst())
                                .flatMap(c::source))
                .orElse(EntrySource.API);
    }

    /// Returns true if the new version can name an image.
    public boolean takesImage() {
        return way() == EntrySource.DECLARED_IMAGE || cluster.snapshot().traits().registersImages();
    }

    /// Finds the entry whose settings a form takes over. That is its own if version and sum are registered, because any
    /// difference would send it again and erase its variables. Otherwise it is the version in use, if there is one.
    public Optional<Plugin> model(VersionForm form) {
        return model(form.version(), form.entry().build().sha256());
    }

    private Optional<Plugin> model(String version, String sha256) {
        return registered(version, sha256).or(() -> InheritedSettings.inUse(cluster, type, name));
    }

    /// Finds the entry of a build. Reseat never sends a declared one again.
    private Optional<Plugin> registered(String version, String sha256) {
        if (way().declared() || sha256.isEmpty()) {
            return Optional.empty();
        }
        return entry(version).filter(row -> row.build().sha256().equals(sha256));
    }

    /// Returns true if the catalog has the version of a form, with any build.
    public boolean overwrites(VersionForm form) {
        return entry(form.version()).isPresent();
    }

    /// Reads the settings that a program takes over. Empty if the plugin has no external version. Blocks.
    ///
    /// @param version empty for the one that the program tells
    public Optional<InheritedSettings> inherit(Cluster server, Program program, String version) {
        return model(version.isBlank() ? program.version() : version, program.sha256())
                .map(row -> inherit(server, row));
    }

    /// Reads the settings of a [#model(VersionForm)]. An entry whose file is missing can't be read, so the version in use stands in. Blocks.
    public InheritedSettings inherit(Cluster server, Plugin model) {
        InheritedSettings own = InheritedSettings.read(server, cluster, model);
        Plugin used = InheritedSettings.inUse(cluster, type, name).orElse(model);
        return own.unread().isEmpty() || used.equals(model)
                ? own
                : InheritedSettings.read(server, cluster, used);
    }

    /// Fills in a form for a program, with the arguments that it takes over.
    ///
    /// @param version empty for the one that the program tells
    public VersionForm form(
            Program program, String version, Optional<InheritedSettings> inherited) {
        String number = version.isBlank() ? program.version() : version;
        String arguments = inherited.map(VersionForm::argumentsOf).orElse("");
        return new VersionForm(
                type,
                name,
                number,
                program.sha256(),
                fileName(program, number, inherited),
                arguments,
                "",
                "",
                inherited);
    }

    /// Returns what a session plans for a form. The entry that the catalog has already isn't sent, so that it keeps its variables.
    ///
    /// @param erasesVariables true if the user has accepted that; then it is sent too
    public ReloadChoice choice(VersionForm form, boolean erasesVariables) {
        CatalogEntry entry = form.entry();
        boolean keeps =
                !erasesVariables
                        && SameEntry.of(entry, form.exactArguments()).in(cluster.snapshot());
        return new ReloadChoice(
                keeps ? entry.asUnchanged() : entry, ReloadScope.LOCAL, Pace.CAREFUL);
    }

    /// Names the mounts that start a form's version as soon as it is in the catalog, and the places that may have more.
    public List<Check> followers(VersionForm form) {
        return LatestMounts.following(cluster, type, name, form.listedVersion());
    }

    /// Returns why Reseat can't get a form into the catalog, as sentences. Empty if it can.
    public Optional<String> problem(VersionForm form) {
        if (needsServerCli(form)) {
            return Optional.of(
                    form.version().isBlank()
                            ? "%s has an entry without a version, which Reseat can’t renew. Follow the steps, or give this build a version."
                                    .formatted(name)
                            : "%s is downloaded from an image and registered with oci=true, which Reseat can’t do. Follow the steps, or give a file of your own another name."
                                    .formatted(name));
        }
        return form.problem(way())
                .or(() ->
                        switch (way()) {
                            case DECLARED_IMAGE -> imageProblem(form);
                            case DECLARED_FILE -> takenFile(form);
                            case API, REGISTERED_IMAGE -> Optional.empty();
                        });
    }

    /// Also refuses a container image with the sum of the program that the form was filled from.
    public Optional<String> problem(VersionForm form, Program program) {
        boolean programsSum =
                !way().declared()
                        && !form.image().isBlank()
                        // A list can also hold the sum of an image, but not under a program's name.
                        && (program.present() || FileNames.processor(program.name()).isPresent())
                        && program.sha256().equals(form.entry().build().sha256());
        return programsSum
                ? Optional.of(
                        "An entry for a container needs the sha256 of the image, not of the program. Enter that in the window, under New… beside Version, or use vault plugin register -oci_image.")
                : problem(form);
    }

    private Optional<String> imageProblem(VersionForm form) {
        ServerTraits traits = cluster.snapshot().traits();
        return ImageReference.problem(form.image().strip(), form.entry().build(), traits)
                .or(() ->
                        Optional.of(
                                        "Enter the file’s name in the image, as binary_name in the blocks of the other versions. It can differ from the name of the download.")
                                .filter(_ ->
                                        form.command().isBlank() && !traits.takesFullImages()));
    }

    /// A registration gets a warning for this in its plan. A block has no plan.
    private Optional<String> takenFile(VersionForm form) {
        return entryWithSameFile(form)
                .filter(_ -> entry(form.version()).isEmpty())
                .map(other ->
                        "%s uses the file %s, so give the new file another name."
                                .formatted(other.fullName(), form.command().strip()));
    }

    /// Finds another entry whose file a form's program would overwrite.
    Optional<Plugin> entryWithSameFile(VersionForm form) {
        return catalog().stream()
                .flatMap(c ->
                        c.rivals(form.command().strip(), form.entry().build().sha256()).stream())
                .filter(row -> !replaced(form).equals(Optional.of(row)))
                .findFirst();
    }

    /// Returns true if only the servers' CLI can register a form: it renews an entry without a version, or needs `oci=true`.
    public boolean needsServerCli(VersionForm form) {
        boolean unversioned = form.version().isBlank();
        boolean needed =
                unversioned
                        ? !way().declared() && entry("").isPresent() && form.image().isBlank()
                        : way() == EntrySource.REGISTERED_IMAGE
                                && form.command().strip().equals(downloadName(form.version()));
        return needed
                && (unversioned ? form.problemBesidesVersion(way()) : form.problem(way()))
                        .isEmpty();
    }

    /// Returns the name that OpenBao gives to a file that it has downloaded.
    private String downloadName(String version) {
        return type.word() + "-" + name + "-" + VersionForm.listed(version);
    }

    /// Finds the entry that a form overwrites with another build.
    Optional<Plugin> replaced(VersionForm form) {
        return entry(form.version())
                .filter(row -> !row.build().sha256().equals(form.entry().build().sha256()));
    }

    /// Finds the external entry of a version, or the one without a version for a blank text.
    private Optional<Plugin> entry(String version) {
        String listed = VersionForm.listed(version);
        return catalog()
                .filter(_ -> version.isBlank() || !listed.isEmpty())
                .flatMap(c -> c.row(type, name, listed))
                .filter(row -> !row.builtin());
    }

    Optional<String> file(Plugin row) {
        return catalog().flatMap(c -> c.file(row));
    }

    /// Returns the declaration that a form describes. Empty if that isn't complete, or if the plugin isn't declared.
    public Optional<DeclaredVersion> declaration(VersionForm form) {
        return catalog()
                .filter(_ -> problem(form).isEmpty())
                .flatMap(c -> DeclaredVersion.of(form.block(), c));
    }

    /// Proposes the file of a registered build's own entry, then an overwritten one, and otherwise [#fileName(Program, String)]. Under
    /// another name, the overwritten version would pass for a way back.
    public String fileName(Program program, String version, Optional<InheritedSettings> inherited) {
        Optional<Plugin> same = registered(version, program.sha256());
        return inherited
                .filter(old -> same.equals(Optional.of(old.from())) && !old.file().isEmpty())
                .map(old -> FileNames.last(old.file()))
                .or(() -> way() == EntrySource.API ? overwrittenFile : Optional.empty())
                .orElseGet(() -> fileName(program, version));
    }

    /// Proposes the name of a program's file on the servers. A file that isn't packed keeps its name, because the user may
    /// have copied it there already, unless another program of the catalog has that name. Empty for the file in an image,
    /// whose name the download doesn't tell.
    String fileName(Program program, String version) {
        String own = FileNames.last(program.name());
        boolean taken =
                catalog().filter(c -> !c.rivals(own, program.sha256()).isEmpty()).isPresent();
        return switch (way()) {
            case DECLARED_IMAGE -> "";
            case REGISTERED_IMAGE -> downloadName(version);
            case API, DECLARED_FILE ->
                    program.packed() || taken ? followingName(program, version) : own;
        };
    }

    /// Proposes the name under which to save a program: the form's, unless that is only the name of the download.
    public String nameToSave(Program program, VersionForm form) {
        String entered = form.command().strip();
        boolean download = !program.packed() && entered.equals(program.name());
        return download || entered.isEmpty()
                ? followingName(program, form.version())
                : FileNames.last(entered);
    }

    /// Makes a name like that of the old version's file, or else like the program's own. It has the version, so that the old
    /// file stays. Another build of a registered version keeps the name of its entry's file.
    private String followingName(Program program, String version) {
        Optional<String> registered = entry(version).flatMap(this::file).map(FileNames::last);
        if (registered.isPresent()) {
            return registered.get();
        }
        String listed = VersionForm.listed(version);
        Old model = old().filter(_ -> !listed.isEmpty()).orElse(new Old("", program.name()));
        String following = FileNames.following(model.file(), model.version(), listed);
        return following.isEmpty() ? "plugin" : following;
    }

    /// Checks a program, also against the old version.
    public List<ProgramCheck> checks(Program program) {
        List<ProgramCheck> all = new ArrayList<>(program.checks());
        String processor = program.platform().processor();
        List<String> names = new ArrayList<>(List.of(program.name(), program.shippedAs()));
        old().ifPresent(old -> names.add(old.file()));
        for (String file : names) {
            Optional<String> other =
                    FileNames.processor(file).filter(told -> !told.equals(processor));
            if (other.isPresent() && !processor.isEmpty()) {
                all.add(
                        new ProgramCheck(
                                ProgramCheck.Code.OTHER_PROCESSOR,
                                "It’s built for %s, but the name %s says %s. Check your servers with uname -m."
                                        .formatted(processor, file, other.get())));
                break;
            }
        }
        overwritten(program).ifPresent(all::add);
        return all;
    }

    /// A program that tells a version gets a new entry, which doesn't help the mounts of the file that it has overwritten.
    private Optional<ProgramCheck> overwritten(Program program) {
        return entry("")
                .filter(row ->
                        !program.version().isEmpty() && !way().declared() && !program.packed())
                .filter(row -> !row.build().sha256().equals(program.sha256()))
                .flatMap(this::file)
                .filter(program.name()::equals)
                .map(file ->
                        new ProgramCheck(
                                ProgramCheck.Code.FILE_OF_UNVERSIONED,
                                "The entry of %s without a version uses a file of this name. If you’ve overwritten that on the nodes, its mounts can’t start again until they move to a version."
                                        .formatted(name)));
    }

    /// Finds the version in use. If its file is unknown, takes the highest whose file is known.
    private Optional<Old> old() {
        return catalog()
                .flatMap(c ->
                        Stream.concat(
                                        InheritedSettings.inUse(cluster, type, name).stream(),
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
