package dev.reseat.vault.reasons;

import static dev.reseat.fakes.Example.BAO_2_4;
import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.VAULT_1_9;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.vault.reasons.MountCase.FAILED;
import static dev.reseat.vault.reasons.MountCase.NODES;
import static dev.reseat.vault.reasons.MountCase.V1;
import static dev.reseat.vault.reasons.MountCase.V1_OTHER;
import static dev.reseat.vault.reasons.MountCase.V2;
import static dev.reseat.vault.reasons.MountCase.abouts;
import static dev.reseat.vault.reasons.MountCase.docs;
import static dev.reseat.vault.reasons.MountCase.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.reasons.Reason.About;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A table with the reasoning for each situation of a mount.
class ReasoningTest {
    /// A situation and its expected reasoning.
    ///
    /// @param explains the steps that explain it, in order
    /// @param unseen the steps that can't be observed, in order
    /// @param change the end of the answer
    record Situation(
            String name,
            MountCase of,
            String question,
            List<About> explains,
            List<About> unseen,
            String change) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static String reload(String version, PluginBuild build) {
        return "A reload of this mount would start %s (sha256 %s…)."
                .formatted(version, build.shortSha());
    }

    static Stream<Situation> situations() {
        return Stream.of(
                new Situation(
                        "tuned and not reloaded",
                        docs(BAO_2_7, "v1.10.0", V1)
                                .words(
                                        own(0, V1, "v1.10.0"),
                                        own(1, V1, "v1.10.0"),
                                        own(2, V1, "v1.10.0")),
                        "Why is it still v1.9.0?",
                        List.of(About.NODES, About.RELOAD),
                        List.of(),
                        reload("v1.10.0", V2)),
                new Situation(
                        "tuned, and one standby was reloaded already",
                        docs(BAO_2_7, "v1.10.0", V1)
                                .words(own(0, V1, "v1.10.0"), own(1, V2, "v1.10.0")),
                        "Why is it still v1.9.0?",
                        List.of(About.NODES, About.RELOAD),
                        List.of(),
                        reload("v1.10.0", V2)),
                new Situation(
                        "a standby that does not know the tuned version",
                        docs(BAO_2_6, "v1.10.0", V1)
                                .words(own(0, V1, "v1.10.0"), own(1, V1, "v1.9.0")),
                        "Why is it still v1.9.0?",
                        List.of(About.NODES, About.STANDBYS, About.RELOAD),
                        List.of(),
                        "A reload on the active node would start v1.10.0 (sha256 "
                                + V2.shortSha()
                                + "…); bao-1 needs a restart."),
                new Situation(
                        "registered again under its own version",
                        docs(BAO_2_7, "v1.9.0", V1_OTHER),
                        "Why does it need a reload?",
                        List.of(About.CONFIGURED, About.BUILD, About.NODES, About.RELOAD),
                        List.of(),
                        reload("v1.9.0", V1)),
                new Situation(
                        "pinned to what does not run yet",
                        docs(VAULT_1_20, "v1.9.0", V1).pinned("v1.10.0"),
                        "Why is it still v1.9.0?",
                        List.of(About.PIN, About.NODES, About.RELOAD),
                        List.of(),
                        reload("v1.10.0", V2)),
                new Situation(
                        "held back by a pin",
                        docs(VAULT_1_20, "v1.10.0", V1).pinned("v1.9.0"),
                        "Why is it still v1.9.0?",
                        List.of(About.PIN),
                        List.of(About.RELOAD),
                        "To run v1.10.0, move the pin, then reload the mount."),
                new Situation(
                        "asks for an older version than there is",
                        docs(BAO_2_4, "v1.9.0", V1),
                        "Why is it still v1.9.0?",
                        List.of(About.CONFIGURED),
                        List.of(About.RELOAD),
                        "To run v1.10.0, move the mount to that version."),
                new Situation(
                        "in order with the newest",
                        docs(BAO_2_7, "v1.10.0", V2)
                                .words(
                                        own(0, V2, "v1.10.0"),
                                        own(1, V2, "v1.10.0"),
                                        own(2, V2, "v1.10.0")),
                        "",
                        List.of(),
                        List.of(About.RELOAD),
                        "It runs v1.10.0, as configured, so it needs no reload."),
                new Situation(
                        "in order at the active node, old at a standby",
                        docs(BAO_2_7, "v1.10.0", V2)
                                .words(own(0, V2, "v1.10.0"), own(1, V1, "v1.10.0")),
                        "Why do its nodes differ?",
                        List.of(About.NODES),
                        List.of(About.RELOAD),
                        "bao-1 doesn’t run v1.10.0 yet."),
                new Situation(
                        "in order at the active node, a standby never heard of the tune",
                        docs(BAO_2_6, "v1.10.0", V2)
                                .words(own(0, V2, "v1.10.0"), own(1, V1, "v1.9.0")),
                        "Why do its nodes differ?",
                        List.of(About.NODES, About.STANDBYS),
                        List.of(),
                        "The change of version hasn’t reached bao-1."),
                new Situation(
                        "the last reload failed",
                        docs(BAO_2_4, "v1.9.0", FAILED),
                        "Why does it say that the last reload failed?",
                        List.of(About.CONFIGURED, About.NODES, About.RELOAD),
                        List.of(),
                        "The server log shows the cause."),
                new Situation(
                        "its row is gone",
                        docs(BAO_2_7, "v1.8.0", build("v1.8.0")),
                        "Why would its next start fail?",
                        List.of(About.CATALOG),
                        List.of(About.RELOAD),
                        "The next reload, unseal or failover takes it down."),
                new Situation(
                        "a builtin",
                        new MountCase(
                                BAO_2_7,
                                mount("kv/", "kv", builtin()),
                                List.of(row("kv/", "kv", builtin())),
                                List.of(),
                                NodeReports.NONE),
                        "",
                        List.of(),
                        List.of(),
                        "It is builtin, so it changes only with the server’s version."),
                new Situation(
                        "a builtin that an external plugin hides",
                        new MountCase(
                                BAO_2_7,
                                mount("pki/", "pki", builtin()),
                                List.of(row("pki/", "pki", build(""))),
                                List.of(),
                                NodeReports.NONE),
                        "Why is it still builtin?",
                        List.of(About.CATALOG, About.NODES, About.RELOAD),
                        List.of(),
                        reload("unversioned", build(""))),
                new Situation(
                        "a part of the server",
                        new MountCase(
                                BAO_2_7,
                                mount("sys/", "system", builtin()),
                                List.of(),
                                List.of(),
                                NodeReports.NONE),
                        "Why is it never reloaded?",
                        List.of(About.RELOAD),
                        List.of(),
                        "It changes when the server is upgraded."),
                new Situation(
                        "a server that tells nothing",
                        new MountCase(
                                VAULT_1_9,
                                mount("docs/", "docs", "", null),
                                List.of(row("docs/", "docs", build(""))),
                                List.of(),
                                NodeReports.NONE),
                        "Why is its state unknown?",
                        List.of(),
                        List.of(About.NODES),
                        "This server doesn’t report enough for Reseat to find out."),
                new Situation(
                        "other nodes show replicated state",
                        docs(ENTERPRISE, "v1.10.0", V2)
                                .words(
                                        own(0, V2, "v1.10.0"),
                                        new NodeReport(
                                                NODES.get(1),
                                                new NodeReport.Said.NoWord("it is replicated"))),
                        "",
                        List.of(),
                        List.of(About.NODES, About.STANDBYS, About.RELOAD),
                        "It runs v1.10.0, as configured, so it needs no reload."));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void eachSituationIsExplainedByWhatExplainsIt(Situation s) {
        Reasoning r = s.of().reasoning();
        assertEquals(s.question(), r.question());
        assertEquals(s.explains(), abouts(r, Reason.Kind.EXPLAINS), r::toString);
        assertEquals(s.unseen(), abouts(r, Reason.Kind.UNSEEN), r::toString);
        assertTrue(r.answer().endsWith(s.change()), r::answer);
    }

    @ParameterizedTest
    @MethodSource("situations")
    void everyStepIsOneSentence(Situation s) {
        List<String> all = new ArrayList<>(List.of(s.of().reasoning().answer()));
        s.of().reasoning().reasons().stream()
                .filter(r ->
                        !(Objects.equals(s.of().mount().running(), FAILED)
                                && r.about() == About.RELOAD))
                .map(Reason::sentence)
                .forEach(all::add);
        for (String sentence : all) {
            assertTrue(sentence.endsWith("."), sentence);
            assertFalse(sentence.contains("null"), sentence);
            assertFalse(sentence.contains("  "), sentence);
        }
    }
}
