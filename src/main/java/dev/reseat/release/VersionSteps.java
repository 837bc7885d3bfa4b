package dev.reseat.release;

import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBlock;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.traits.Product;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists what the user does to get a new version into the catalog, in an order that leaves every node able to restart. The
/// window and the command both show this list. Pure.
///
/// @param inPods true if the nodes run in Kubernetes
public record VersionSteps(NewVersion rules, VersionForm form, boolean inPods) {
    private static final String REPLACE_PODS =
            "Replace the pods one at a time, standbys first, and go on only when the new pod is unsealed.";

    /// One thing to do.
    ///
    /// @param quote a block or command to take as it is; may be empty
    public record Step(String text, String quote) {
        Step(String text) {
            this(text, "");
        }
    }

    /// Returns the steps. Empty if the form is incomplete or wrong, the server keeps no versions, or a declared version is
    /// in the catalog already.
    ///
    /// @param values false to write `VALUE` for each argument and variable of a block
    public List<Step> list(boolean values) {
        if (rules.needsServerCli(form)) {
            return withServerCli();
        } else if (rules.problem(form).isPresent()
                || !rules.cluster().snapshot().traits().hasVersions()) {
            return List.of();
        }
        return rules.declaration(form).map(d -> declared(d, values)).orElseGet(this::registered);
    }

    private List<Step> registered() {
        Step register = new Step("Register %s.".formatted(form.listedVersion()));
        return form.image().isBlank()
                ? withFile(register)
                : List.of(
                        new Step(
                                "Load the image %s on every node.".formatted(form.image().strip())),
                        register);
    }

    private List<Step> withServerCli() {
        Product product = rules.cluster().snapshot().traits().product();
        String run =
                "Run this in the root namespace. Add %s if the plugin needs them, because the entry gets only what you give.";
        if (form.version().isBlank()) {
            return withFile(
                    new Step(
                            run.formatted("-args and -env"),
                            RegisterLine.unversioned(form.entry(), product)));
        }
        return List.of(
                new Step(
                        "Let every node download the image of %s, in the same way as for the other versions."
                                .formatted(form.listedVersion())),
                new Step(
                        run.formatted("args= and env="),
                        RegisterLine.downloaded(form.entry(), product)));
    }

    private List<Step> withFile(Step register) {
        Optional<Plugin> replaced = rules.replaced(form);
        List<Step> all = new ArrayList<>();
        if (!rules.overwrittenFile().equals(Optional.of(file()))) {
            rules.entryWithSameFile(form).map(this::chooseAnotherFile).ifPresent(all::add);
        }
        boolean overwrites = replaced.flatMap(rules::file).equals(Optional.of(file()));
        all.add(new Step(overwrites ? overwrite() : place()));
        if (inPods && overwrites) {
            // A new pod can start the plugin only with the new entry.
            // The old pods keep their processes.
            all.addAll(List.of(register, new Step(REPLACE_PODS)));
            return all;
        }
        if (inPods) {
            all.add(new Step(REPLACE_PODS));
        }
        all.add(register);
        if (replaced.isPresent()) {
            String users = form.type() == PluginType.DATABASE ? "connections" : "mounts";
            all.add(new Step("Reload its %s.".formatted(users)));
        }
        return all;
    }

    private Step chooseAnotherFile(Plugin entryWithSameFile) {
        return new Step(
                "Choose another file name, unless the old file is overwritten already. %s uses %s too, and can’t start from your file."
                        .formatted(entryWithSameFile.fullName(), file()));
    }

    private String file() {
        return form.entry().command();
    }

    /// Names the owner first and `setcap` last, because `chown` clears capabilities.
    private String overwrite() {
        String step =
                inPods
                        ? "Put the unpacked program into the pods’ image or init container in place of %s, and replace no pod yet. In the same place, give it the old file’s owner, make it executable, and repeat any setcap."
                        : "Replace %s in the plugin directory of every node: copy the unpacked program there under another name, give it the old file’s owner, make it executable, repeat any setcap, and rename it.";
        return step.formatted(file())
                + " There is no way back unless you keep the old file."
                + " While its file and the entry differ, a node can’t start the plugin.";
    }

    private String place() {
        String step =
                inPods
                        ? "Put the unpacked program into the pods’ image or init container as %s, and keep the old version there. In the same place, give it the owner of your other plugins, make it executable, and repeat any setcap. A file that you copy into a pod vanishes with it."
                        : "Copy the unpacked program to the plugin directory of every node as %s, give it the owner of your other plugins, make it executable, and repeat any setcap.";
        return step.formatted(file());
    }

    private List<Step> declared(DeclaredVersion declaration, boolean values) {
        if (declaration.state() != DeclaredVersion.State.MISSING) {
            return List.of();
        }
        PluginBlock block = values ? declaration.block() : declaration.block().withoutValues();
        boolean file = block.image().isEmpty();
        Step first =
                new Step(
                        file
                                ? place()
                                        + " A node that has the block but not the file can’t become active."
                                : image(block));
        Step add =
                new Step(
                        "%s, and keep the block of %s. A node without the new block removes the version when it becomes active."
                                .formatted(addBlock(file), declaration.sibling().build().version()),
                        block.text());
        return Stream.of(
                        Stream.of(first),
                        digest(block).stream(),
                        Stream.of(add, new Step(load(block))))
                .flatMap(steps -> steps)
                .toList();
    }

    private String addBlock(boolean withFile) {
        if (!inPods) {
            return "Add this block to the configuration of every node";
        }
        return (withFile ? "In the same change, add" : "Add")
                + " this block to the pods’ configuration";
    }

    private static Optional<Step> digest(PluginBlock block) {
        return Optional.of(
                        new Step(
                                "Look up the digest of %s in the registry, and compare it with yours. Reseat can’t, and the server takes the digest whatever the tag says."
                                        .formatted(block.build().version())))
                .filter(_ -> block.image().contains("@"));
    }

    private static String image(PluginBlock block) {
        return "Check that the image of %s is published, and has this program %s. A server that can’t get it from there exits at its next start."
                .formatted(
                        block.build().version(),
                        block.file().isEmpty()
                                ? "as its ENTRYPOINT (if not, enter the file’s name in the image)"
                                : "as " + block.file());
    }

    private String load(PluginBlock block) {
        if (inPods) {
            return REPLACE_PODS
                    + " SIGHUP isn’t enough, because the Helm chart starts the server from a copy of its configuration.";
        }
        return block.image().isEmpty()
                ? "Send SIGHUP to every node."
                : "On every node, run bao plugin init -config=FILE as the server’s user. If that fails, remove the block before any restart."
                        + " Otherwise, send SIGHUP to every node.";
    }
}
