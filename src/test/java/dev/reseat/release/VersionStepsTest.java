package dev.reseat.release;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Shipped.AMD64;
import static dev.reseat.fakes.Shipped.elf;
import static dev.reseat.fakes.Shipped.file;
import static dev.reseat.fakes.Shipped.goInfo;
import static dev.reseat.fakes.Shipped.zip;
import static dev.reseat.vault.plugins.EntrySource.API;
import static dev.reseat.vault.plugins.EntrySource.DECLARED_FILE;
import static dev.reseat.vault.plugins.EntrySource.DECLARED_IMAGE;
import static dev.reseat.vault.plugins.EntrySource.REGISTERED_IMAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The steps for a new version fit its route, and nothing in them is guessed.
class VersionStepsTest {
    private static final byte[] PROGRAM = elf(AMD64, "");

    private static final String DIGEST =
            "@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    @TempDir private Path folder;

    /// Makes the rules for a plugin with one entry, whose file is `sso`.
    private static NewVersion after(String version, EntrySource source, ServerTraits traits) {
        Plugin old =
                new Plugin(
                        PluginType.AUTH,
                        "sso",
                        new PluginBuild(version, "cd".repeat(32)),
                        false,
                        "");
        Catalog catalog =
                new Catalog(List.of(old), List.of())
                        .with(Map.of(old, "sso"), Set.of())
                        .withSources(Map.of(old, source));
        return new NewVersion(
                PluginType.AUTH,
                "sso",
                Assessment.of(
                        SampleCluster.full()
                                .withTraits(traits)
                                .withCatalog(Example.known(catalog))));
    }

    private Program program(String name, byte[] content) throws ReleaseException {
        return Release.read(List.of(file(name, content).in(folder))).programOf("sso");
    }

    private VersionForm form(NewVersion rules, String version) throws ReleaseException {
        return rules.form(
                program("sso.zip", zip(file("sso_linux", PROGRAM))), version, Optional.empty());
    }

    private static VersionForm with(VersionForm form, String command, String image) {
        return new VersionForm(
                form.type(),
                form.name(),
                form.version(),
                form.sha256(),
                command,
                "",
                "KEY=s3cret",
                image,
                Optional.empty());
    }

    private static String steps(NewVersion rules, VersionForm form, boolean inPods) {
        return new VersionSteps(rules, form, inPods)
                .list(false).stream()
                        .map(step -> step.text() + " " + step.quote())
                        .collect(Collectors.joining(" "));
    }

    private static void assertInOrder(String text, String... parts) {
        int at = 0;
        for (String part : parts) {
            at = text.indexOf(part, at);
            assertTrue(at >= 0, () -> part + " in its place in: " + text);
        }
    }

    /// `chown` clears capabilities, so `setcap` comes last.
    @ParameterizedTest
    @CsvSource({"1.0.0, false", "1.0.0, true", "1.1.0, false", "1.1.0, true"})
    void aFileGetsItsOwnerModeAndCapabilitiesBeforeItIsRegistered(String version, boolean inPods)
            throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        String file = version.equals("1.0.0") ? "sso" : "sso_v1.1.0";

        assertInOrder(
                steps(rules, with(form(rules, version), file, ""), inPods),
                inPods ? "image or init container" : "every node",
                "owner",
                "executable",
                "setcap",
                "Register");
    }

    @Test
    void theFileComesBeforeItsBlock() throws ReleaseException {
        NewVersion rules = after("v1.0.0", DECLARED_FILE, BAO_2_7);
        VersionForm form = with(form(rules, "1.1.0"), "sso_v1.1.0", "");
        assertInOrder(
                steps(rules, form, false),
                "Copy",
                "sso_v1.1.0",
                "plugin \"auth\"",
                "KEY=VALUE",
                "Send SIGHUP");

        String inPods = steps(rules, form, true);
        assertInOrder(
                inPods,
                "image or init container",
                "same change",
                "plugin \"auth\"",
                "standbys first");
        assertFalse(inPods.contains("Send SIGHUP") || inPods.contains("Copy"), inPods);
    }

    @Test
    void aBlockNeverTakesTheFileOfAnotherVersion() throws ReleaseException {
        NewVersion rules = after("v1.0.0", DECLARED_FILE, BAO_2_7);
        VersionForm form = with(form(rules, "1.1.0"), "sso", "");
        assertInOrder(rules.problem(form).orElseThrow(), "sso v1.0.0", "another name");
        assertEquals("", steps(rules, form, false));
    }

    @Test
    void theStepsWarnBeforeTheFileOfAnotherVersionIsOverwritten() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        assertInOrder(
                steps(rules, with(form(rules, "1.1.0"), "sso", ""), false),
                "another file name",
                "sso v1.0.0",
                "Copy");
        assertFalse(steps(rules, form(rules, "1.0.0"), false).contains("another file name"));
    }

    @Test
    void podsGetTheProgramFromTheirImageBeforeItIsRegistered() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        VersionForm form = form(rules, "1.1.0");
        assertInOrder(
                steps(rules, form, true),
                "image or init container",
                "keep the old",
                "standbys first",
                "Register");
        assertInOrder(steps(rules, form, false), "every node as sso_v1.1.0", "Register");
    }

    @Test
    void theNameInAnImageIsLeftOutOrAskedFor() throws ReleaseException {
        NewVersion from27 = after("v1.0.0", DECLARED_IMAGE, BAO_2_7);
        VersionForm proposed = form(from27, "1.1.0");
        VersionForm form = with(proposed, proposed.command(), "ghcr.io/corp/sso");
        assertFalse(from27.declaration(form).orElseThrow().block().text().contains("binary_name"));

        NewVersion before = after("v1.0.0", DECLARED_IMAGE, BAO_2_6);
        assertEquals("", form(before, "1.1.0").command());
        assertInOrder(before.problem(form).orElseThrow(), "binary_name");
        assertInOrder(
                steps(before, with(form, "inside", form.image()), false),
                "binary_name = \"inside\"");
    }

    @ParameterizedTest
    @CsvSource({
        "corp/sso, true, true",
        "localhost:5000/corp/sso, true, true",
        "corp/sso:v1.1.0, true, false",
        "localhost:5000/sso:1.1.0, true, false",
        "corp/sso:v1.0.0, false, false",
        "corp/sso:v1.1.0-rc1, false, false",
        "corp/sso:latest, false, false",
        "corp/sso:v1.1.0@sha256:abcd, false, false",
        "corp/sso@sha256:abcd, false, false",
        "corp/sso:v1.1.0" + DIGEST + ", true, false",
        "corp/sso" + DIGEST + ", true, false",
        "corp/sso:latest" + DIGEST + ", true, false",
        "corp/sso:v1.0.0" + DIGEST + ", false, false",
        "corp/sso:v1.0, false, false",
        "corp/sso:sha-4f2a91c, true, false",
        "https://ghcr.io/corp/sso, false, false",
    })
    void anImageThatMayBeOfAnotherVersionIsRefused(String image, boolean from27, boolean before)
            throws ReleaseException {
        NewVersion rules = after("v1.0.0", DECLARED_IMAGE, BAO_2_7);
        VersionForm form = with(form(rules, "1.1.0"), "sso", image);
        assertEquals(from27, rules.declaration(form).isPresent());
        assertEquals(
                before, after("v1.0.0", DECLARED_IMAGE, BAO_2_6).declaration(form).isPresent());
    }

    @Test
    void anotherBuildOfAVersionKeepsTheFileOfItsEntry() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        assertEquals("sso", rules.fileName(program("sso", PROGRAM), "1.0.0"));
        assertInOrder(
                steps(rules, form(rules, "1.0.0"), false),
                "Replace sso ",
                "no way back",
                "Register",
                "Reload");
    }

    @Test
    void anEntryWithoutAVersionIsRenewedByTheServersCommand() throws ReleaseException {
        NewVersion rules = after("", API, VAULT_1_20);
        VersionForm form = form(rules, "");
        assertTrue(rules.problem(form).isPresent());
        assertInOrder(
                steps(rules, form, false),
                "no way back",
                "vault plugin register -sha256=" + form.sha256() + " -command=sso auth sso",
                "Reload");
        assertEquals("", steps(after("v1.0.0", API, VAULT_1_20), form, false));

        Program tagged = program("sso", elf(AMD64, goInfo("mod\texample.com/p\tv1.1.0\t")));
        assertEquals(ProgramCheck.Code.FILE_OF_UNVERSIONED, rules.checks(tagged).getLast().code());
    }

    @Test
    void aDownloadedFileIsRegisteredByTheServersCommand() throws ReleaseException {
        NewVersion rules = after("v1.0.0", REGISTERED_IMAGE, BAO_2_7);
        VersionForm form = form(rules, "1.1.0");
        assertTrue(rules.problem(form).isPresent());
        assertInOrder(
                steps(rules, form, false),
                "bao write sys/plugins/catalog/auth/sso oci=true",
                "command=auth-sso-v1.1.0 version=v1.1.0");
        assertEquals(Optional.empty(), rules.problem(with(form, "own-file", "")));
    }

    @Test
    void aContainerIsNotRegisteredWithTheSumOfItsProgram() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        VersionForm form = with(form(rules, "1.1.0"), "", "corp/sso");
        assertInOrder(
                rules.problem(form, program("sso", PROGRAM)).orElseThrow(), "sha256 of the image");
        assertEquals(Optional.empty(), rules.problem(form, program("other", elf(AMD64, "other"))));
    }

    @ParameterizedTest
    @CsvSource({"3, true", "1, false", "2, false"})
    void onlyAProgramWithALoaderIsLinkedDynamically(int segment, boolean dynamic)
            throws ReleaseException {
        ByteBuffer elf =
                ByteBuffer.wrap(elf(AMD64, "\0".repeat(112))).order(ByteOrder.LITTLE_ENDIAN);
        elf.putLong(32, 64).putChar(54, (char) 56).putChar(56, (char) 2).putInt(120, segment);
        assertEquals(
                dynamic,
                program("sso", elf.array()).checks().stream()
                        .anyMatch(f -> f.code() == ProgramCheck.Code.LINKED_DYNAMICALLY));
    }

    @Test
    void aDigestIsComparedBeforeItsBlockIsAddedAndIsNeverTheProgramsSum() throws ReleaseException {
        NewVersion rules = after("v1.0.0", DECLARED_IMAGE, BAO_2_7);
        VersionForm form = form(rules, "1.1.0");
        assertInOrder(
                steps(rules, with(form, "", "corp/sso" + DIGEST), false),
                "digest of v1.1.0",
                "image = \"corp/sso" + DIGEST,
                "bao plugin init",
                "SIGHUP");
        assertInOrder(
                rules.problem(with(form, "", "corp/sso@sha256:" + form.sha256())).orElseThrow(),
                "sha256 of the program");
    }

    @Test
    void noPodIsReplacedWhileTheEntryHasTheSumOfTheOverwrittenFile() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        assertInOrder(
                steps(rules, form(rules, "1.0.0"), true),
                "in place of sso",
                "Register",
                "standbys first");
    }

    @Test
    void aContainerIsNotRegisteredWithAProgramsSumFromAList() throws ReleaseException {
        NewVersion rules = after("v1.0.0", API, VAULT_1_20);
        byte[] list = ("ab".repeat(32) + "  sso_linux_amd64\n").getBytes(StandardCharsets.UTF_8);
        Program listed =
                Release.read(List.of(file("SHA256SUMS", list).in(folder))).programs().getFirst();
        VersionForm form = with(rules.form(listed, "1.1.0", Optional.empty()), "", "corp/sso");
        assertInOrder(rules.problem(form, listed).orElseThrow(), "sha256 of the image");
    }

    @Test
    void anOverwrittenFileKeepsItsNameAndNoStepOrdersAnother() throws ReleaseException {
        NewVersion usual = after("v1.0.0", API, VAULT_1_20);
        NewVersion refused =
                new NewVersion(usual.type(), usual.name(), usual.cluster(), Optional.of("sso"));
        VersionForm kept = form(refused, "1.1.0");

        assertEquals("sso", kept.command());
        assertFalse(steps(refused, kept, false).contains("another file name"));
        assertNotEquals("sso", form(usual, "1.1.0").command());
        assertInOrder(
                steps(usual, kept, false),
                "another file name",
                "unless the old file is overwritten already");
    }
}
