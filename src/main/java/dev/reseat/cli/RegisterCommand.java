package dev.reseat.cli;

import dev.reseat.cli.Output.Tone;
import dev.reseat.release.DeclaredVersion;
import dev.reseat.release.NewVersion;
import dev.reseat.release.Program;
import dev.reseat.release.ProgramCheck;
import dev.reseat.release.Release;
import dev.reseat.release.ReleaseException;
import dev.reseat.release.SavedProgram;
import dev.reseat.release.VersionForm;
import dev.reseat.release.VersionSteps;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.session.ExitCode;
import dev.reseat.session.HistoryCheck;
import dev.reseat.text.Plurals;
import dev.reseat.text.TextFile;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBlock;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;

@Command(
        name = "register",
        description =
                "Add a version of a plugin to the catalog. Its program must be on the servers first; a dry run prints the steps.",
        footer = {
            "  reseat register corp-sso_1.2.0_linux_amd64.zip --type auth --name corp-sso",
            "  reseat register sso.zip SHA256SUMS --name sso --version v1.2.0 --env API_KEY"
        })
final class RegisterCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "The program or its zip or tar.gz archive, and a checksum list if there is one.")
    List<Path> files = new ArrayList<>();

    @Option(
            names = "--name",
            order = 1,
            required = true,
            paramLabel = "NAME",
            description = "The plugin's name in the catalog.")
    String name = "";

    @Option(
            names = "--type",
            order = 2,
            paramLabel = "TYPE",
            completionCandidates = ReloadCommand.Types.class,
            description = "${COMPLETION-CANDIDATES}. Needed for a new plugin.")
    @Nullable String type;

    @Option(
            names = "--version",
            order = 3,
            paramLabel = "VERSION",
            description = "The version, if the files don't tell it.")
    String version = "";

    @Option(
            names = "--program",
            order = 4,
            paramLabel = "NAME",
            description = "The program to take, if the files hold several.")
    @Nullable String program;

    @Option(
            names = "--command",
            order = 5,
            paramLabel = "NAME",
            description =
                    "The name of its file in the servers' plugin directory, instead of the proposed one, or in the image.")
    @Nullable String command;

    @Option(
            names = "--image",
            order = 6,
            paramLabel = "IMAGE",
            description = "The image from which OpenBao downloads a declared plugin.")
    String image = "";

    @Option(
            names = "--env",
            order = 7,
            paramLabel = "NAME",
            description =
                    "Pass this variable of your environment on to the plugin. Repeat for more.")
    List<String> variables = new ArrayList<>();

    @Option(
            names = "--args-file",
            order = 8,
            paramLabel = "FILE",
            description =
                    "The plugin's arguments, one in each line, instead of those of the version in use.")
    @Nullable Path arguments;

    @Option(
            names = "--save",
            order = 9,
            paramLabel = "DIR",
            description = "Save the program in DIR first, under the name that the catalog gets.")
    @Nullable Path folder;

    @Mixin ApprovalOptions approval = new ApprovalOptions();
    @Mixin ClusterOptions where = new ClusterOptions();

    @Override
    int run(Invocation call) throws CommandFailure {
        Optional<PluginType> given = EnumOptions.pluginType(type);
        String values = values(call.environment().variables());
        Optional<String> lines = arguments();
        if (name.isBlank() || MountPath.leadsElsewhere(name)) {
            throw CommandFailure.usage("--name needs a plugin’s name.");
        }
        if (folder != null && !Files.isDirectory(folder)) {
            throw CommandFailure.usage("--save: the folder " + folder + " doesn’t exist.");
        }
        Output out = call.output();
        Program found = read(out);
        ChangeWorkflow change = ChangeWorkflow.connect(call, where, approval);
        PluginType kind =
                given.isPresent()
                        ? given.get()
                        : new NameLookup(change.now()).plugin(name, given).type();
        NewVersion rules = new NewVersion(kind, name, change.now());
        VersionForm proposed =
                rules.form(found, version, rules.inherit(change.cluster(), found, version));
        VersionForm form =
                new VersionForm(
                        kind,
                        name,
                        proposed.version(),
                        proposed.sha256(),
                        Objects.requireNonNullElse(command, proposed.command()),
                        lines.orElse(proposed.arguments()),
                        values,
                        image,
                        proposed.inherited());
        describe(found, rules, form, out);
        if (!image.isEmpty() && !rules.takesImage()) {
            throw CommandFailure.usage("--image: this server can’t register a container image.");
        }
        VersionSteps steps =
                new VersionSteps(rules, form, change.connection().kubernetes().isPresent());
        check(found, steps, out);
        Optional<DeclaredVersion> declaration = rules.declaration(form);
        if (declaration.isPresent()) {
            form.inheritance().lines().forEach(out::say);
            rules.followers(form).forEach(check -> out.note(check.text()));
            return declare(declaration.get(), found, steps, out);
        }
        String erase = HistoryCheck.Code.VARIABLES_DROPPED.name();
        ReloadChoice choice = rules.choice(form, approval.accepted.contains(erase));
        if (choice.target() instanceof CatalogEntry entry && entry.unchanged()) {
            out.say(
                    "To send this entry again, and erase any variables that it has, add: --accept "
                            + erase);
        } else {
            form.takenOver().lines().forEach(out::say);
            if (call.practice().isEmpty()) {
                print(steps, out);
            }
        }
        return change.make(
                choice,
                form.secrets(),
                () -> {
                    save(found, rules, form, out);
                    call.practice()
                            .ifPresent(nodes -> {
                                var entry = form.entry();
                                nodes.copyProgram(entry.command(), entry.build().sha256());
                            });
                });
    }

    private String values(Map<String, String> defined) throws CommandFailure {
        StringBuilder lines = new StringBuilder();
        for (String variable : variables) {
            String value = defined.get(variable);
            if (variable.contains("=")) {
                throw CommandFailure.usage(
                        "--env takes only a name, because other users can read arguments. Set the value in your environment.");
            } else if (value == null || value.lines().count() > 1) {
                throw CommandFailure.usage(
                        "--env: "
                                + variable
                                + (value == null ? " isn’t set." : " has more than one line."));
            }
            lines.append(variable).append('=').append(value).append('\n');
        }
        return lines.toString();
    }

    private Optional<String> arguments() throws CommandFailure {
        try {
            return arguments == null ? Optional.empty() : Optional.of(TextFile.read(arguments));
        } catch (IOException e) {
            throw CommandFailure.usage(
                    "--args-file: %s can’t be used: %s.".formatted(arguments, e.getMessage()));
        }
    }

    private Program read(Output out) throws CommandFailure {
        List<String> names = List.of();
        try {
            Release release = Release.read(files);
            release.unused().forEach(check -> out.note(check.text()));
            names = release.programs().stream().map(Program::name).toList();
            return program == null ? release.programOf(name) : release.named(program);
        } catch (ReleaseException e) {
            out.document().put("detail", e.code().name());
            throw new CommandFailure(
                    CommandFailure.Code.BAD_RELEASE,
                    e.why()
                            + (names.isEmpty() || program != null
                                    ? ""
                                    : " --program takes: " + Plurals.some(names) + "."));
        }
    }

    private void check(Program found, VersionSteps steps, Output out) throws CommandFailure {
        VersionForm form = steps.form();
        Optional<String> problem = steps.rules().problem(form, found);
        if (problem.isEmpty()) {
            return;
        }
        if (steps.rules().needsServerCli(form)) {
            print(steps, out);
            save(found, steps.rules(), form, out);
        } else if (form.version().isBlank()) {
            throw CommandFailure.usage(
                    "The files don’t tell the version. Add --version, such as --version v1.2.0.");
        }
        // The sentences name fields of the window.
        throw CommandFailure.usage(
                problem.get()
                        + (steps.rules().way() == EntrySource.DECLARED_IMAGE
                                ? " --image takes the image, and --command the file’s name in it."
                                : ""));
    }

    private static void print(VersionSteps steps, Output out) {
        int number = 1;
        for (VersionSteps.Step step : steps.list(false)) {
            out.say(number++ + ". " + step.text());
            step.quote().lines().forEach(out::say);
        }
    }

    private static void describe(Program found, NewVersion rules, VersionForm form, Output out) {
        out.say("Program: " + found.name() + ", " + found.description());
        out.say("sha256: " + found.sha256());
        if (!form.command().isEmpty()) {
            out.say("File on the servers: " + form.command());
        }
        ArrayNode checks =
                out.document()
                        .putObject("program")
                        .put("name", found.name())
                        .put("version", form.listedVersion())
                        .put("sha256", found.sha256())
                        .put("command", form.command())
                        .putArray("findings");
        for (ProgramCheck check : rules.checks(found)) {
            out.say(
                    check.warns() ? Tone.WARNING : Tone.PLAIN,
                    "  " + check.text() + " [" + check.code() + "]");
            checks.addObject()
                    .put("code", check.code().name())
                    .put("warns", check.warns())
                    .put("text", check.text());
        }
    }

    private void save(Program found, NewVersion rules, VersionForm form, Output out)
            throws CommandFailure {
        if (folder != null && !approval.dryRun) {
            String named =
                    form.command().isBlank() ? rules.nameToSave(found, form) : form.command();
            Path file = folder.resolve(Path.of(named.strip()).getFileName());
            try {
                SavedProgram saved = found.save(file, false);
                out.say(saved.mayNotRun() ? Tone.WARNING : Tone.PLAIN, saved.sentences());
            } catch (ReleaseException e) {
                throw new CommandFailure(CommandFailure.Code.FILE, e.why());
            }
        }
    }

    /// Prints the steps with the block for the servers' configuration, because a request would keep them from becoming active.
    private int declare(DeclaredVersion declaration, Program found, VersionSteps steps, Output out)
            throws CommandFailure {
        out.document().put("state", declaration.state().name()).putNull("block");
        out.say(declaration.usable() ? Tone.GOOD : Tone.WARNING, declaration.sentences());
        if (declaration.state() == DeclaredVersion.State.MISSING) {
            out.say("Nothing was sent, because the servers’ configuration declares this plugin.");
            print(steps, out);
            PluginBlock block = declaration.block().withoutValues();
            out.document().put("block", block.text());
            if (!block.equals(declaration.block())) {
                out.note(
                        "Replace each VALUE. Reseat doesn’t print arguments and variables, because they can be secrets.");
            }
            save(found, steps.rules(), steps.form(), out);
        }
        return out.end(
                "reseat-declaration/1", declaration.usable() ? ExitCode.DONE : ExitCode.ATTENTION);
    }
}
