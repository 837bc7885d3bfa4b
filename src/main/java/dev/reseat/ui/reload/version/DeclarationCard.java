package dev.reseat.ui.reload.version;

import dev.reseat.release.Declaration;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.PluginBlock;
import dev.reseat.vault.PluginErrorGuide;

/// Tells the user how to declare a version, or what the catalog has under it. Pure.
record DeclarationCard(Declaration declaration, boolean inPods) {
    Card card() {
        String version = declaration.block().build().version();
        return switch (declaration.state()) {
            case MISSING -> steps(version);
            case DECLARED -> said(Tone.SUCCESS, "version.declare.found");
            case LISTED -> said(Tone.NEUTRAL, "version.declare.listed");
            case REGISTERED -> said(Tone.DANGER, "version.declare.registered");
            case OTHER_FILE -> said(Tone.DANGER, "version.declare.other");
        };
    }

    private Card said(Tone tone, String key) {
        return Card.framed("version-declared", tone, "")
                .with(Line.plain(Messages.text(key, declaration.block().build().version())));
    }

    private Card steps(String version) {
        PluginBlock block = declaration.block();
        String program = block.image().isEmpty() ? "version.declare.file" : "version.declare.image";
        return Card.section("version-declare", "")
                .with(
                        Line.step(
                                inPods && block.image().isEmpty()
                                        ? Messages.text(
                                                "version.declare.pods",
                                                block.file(),
                                                PluginErrorGuide.IN_PODS)
                                        : Messages.text(program, block.file())),
                        Line.step(
                                Messages.text(
                                        "version.declare.add",
                                        declaration.sibling().build().version())),
                        new Line(Line.Mark.QUOTE, block.text()),
                        Line.step(Messages.text("version.declare.signal", version)));
    }
}
