package dev.reseat.app.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.PracticeHost;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TestSignIn;
import dev.reseat.fakes.TokenSignIn;
import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.ui.state.Practice;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.snapshot.Assessment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopyFileTest {
    private static final Assessment REAL = Assessment.of(SampleCluster.full());
    private static final CopyFile COPY = CopyFile.of(REAL);

    @TempDir private Path folder;

    private Path saved(CopyFile copy) throws IOException {
        return Files.write(folder.resolve("copy.json"), copy.file(true));
    }

    @Test
    void aSavedCopyOpensWhole() throws IOException {
        assertEquals(COPY, CopyFile.read(saved(COPY)));
        assertEquals(SimulatedServer.OPENBAO_2_7_2.id(), COPY.server());
        assertEquals(REAL.mounts().size(), COPY.cluster().mounts().size());
    }

    @Test
    void whatPeopleWroteAboutMountsStaysInTheCluster() throws IOException {
        String text = Files.readString(saved(COPY));
        List<String> descriptions =
                REAL.mounts().stream()
                        .map(m -> m.mount().description())
                        .filter(d -> !d.isEmpty())
                        .toList();
        assertFalse(descriptions.isEmpty());
        descriptions.forEach(d -> assertFalse(text.contains(d), d));
    }

    @Test
    void withoutNamesNothingTellsWhoseClusterItIs() throws IOException {
        String text = Files.readString(saved(COPY.withoutNames()));
        ClusterCopy real = COPY.cluster();
        for (ClusterCopy.CopiedMount m : real.mounts()) {
            if (!List.of("sys/", "identity/", "cubbyhole/", "auth/token/").contains(m.path())) {
                assertFalse(text.contains("\"" + m.path() + "\""), m.path());
            }
        }
        real.nodes().forEach(n -> assertFalse(text.contains("\"" + n + "\""), n));
        for (ClusterCopy.Plugin p : real.plugins()) {
            assertFalse(text.contains(p.name()), p.name());
            assertFalse(text.contains(p.sha256()), p.sha256());
        }
        assertFalse(text.contains(SampleCluster.ADDRESS.host()));
        assertEquals(real.mounts().size(), COPY.withoutNames().cluster().mounts().size());
    }

    @Test
    void withoutNamesAlsoPluginsThatNoCatalogListsAreNumberedButNotThoseOfTheServer()
            throws IOException {
        ClusterCopy.Plugin fork =
                new ClusterCopy.Plugin("auth", "ldap", "v0.17.0+acme.1", "ab", "acme-ldap");
        ClusterCopy unlisted =
                new ClusterCopy(
                        List.of("bao-0"),
                        List.of(fork),
                        List.of(
                                mount("auth/corp/", "acme-payments-auth", "v1.2.0-acme"),
                                mount("auth/staff/", "ldap", "v0.17.0+acme.1"),
                                mount("db/", "database", "")),
                        List.of());
        CopyFile copy =
                new CopyFile(COPY.format(), "Vault 2.0.1", "vault-2.0", "", unlisted)
                        .withoutNames();
        assertFalse(new String(copy.file(true), StandardCharsets.UTF_8).contains("acme"));
        assertEquals(
                List.of("plugin-2 v1.2.0+2", "ldap v0.17.0+1", "database "),
                copy.cluster().mounts().stream().map(m -> m.plugin() + " " + m.version()).toList());
    }

    private static ClusterCopy.CopiedMount mount(String path, String plugin, String version) {
        return new ClusterCopy.CopiedMount("", path, plugin, version, version, "");
    }

    @Test
    void theCopyOfACopyHasWhatItsWindowShowsNow() {
        try (PracticeHost practice = new PracticeHost()) {
            assertInstanceOf(
                    Practice.Started.At.class,
                    practice.start(new PracticeStart("", COPY, Map.of(), Optional.empty())));
            Assessment now = Assessment.of(SampleCluster.half());
            assertEquals(CopyFile.of(now), practice.copy(now));
        }
    }

    /// @param from a text of the good copy, with `'` for `"`
    private CopyFile edited(String from, String to) throws IOException {
        String good =
                """
                {'format': 'reseat-cluster-copy/1',
                 'real': 'OpenBao 2.7.2', 'server': 'openbao-2.7.2',
                 'namespace':'team',
                 'cluster': {'nodes': ['bao-0'],
                  'plugins': [{'type': 'secret', 'name': 'ledger', 'version': 'v1.0.0', 'sha256': 'ab', 'command': 'l'}],
                  'mounts': [{'namespace': 'team', 'path': 'pay/', 'plugin': 'ledger',
                    'version':'v1.0.0', 'running': 'v1.0.0', 'sha256':'ab'}],
                  'pins': []}}
                """;
        assertTrue(good.contains(from), from);
        return CopyFile.read(
                Files.writeString(
                        folder.resolve("x.json"), good.replace(from, to).replace('\'', '"')));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'secret' | 'Secret'",
                "'secret' | 'secrets'",
                ": 'team' | : 'team/'",
                ":'team' | :'/team/'",
                "'pay/' | '/pay/'",
                "'pay/' | 'pay'",
                "'plugin': 'ledger' | 'plugin': 'ledger '",
                "'version': 'v1 | 'version': '1",
                "'sha256': 'ab' | 'sha256': 'AB'",
                "'pins': [] | 'pins': [], /* none */ 'note': {},"
            })
    void anEditedCopyLosesNoRow(String from, String to) throws IOException {
        assertEquals(edited("", ""), edited(from, to));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'pins' | 'pin' | the entry that begins in line 4 lacks “pins”",
                "'secret' | 'engine' | “type” in line 5 must be auth, secret or database",
                "'pay/' | null | “path” in line 6 must be a text in double quotes",
                "'pay/' | '/' | “path” in line 6 is empty",
                "'pay/' | '../' | “path” in line 6 must be a path such as payments/ or auth/corp/",
                "['bao-0'] | [] | “nodes” in line 4 must name at least one node, and each only once",
                "['bao-0'] | 'bao-0' | “nodes” in line 4 must be a list in [ ]",
                ":'team' | :'other' | no mount is in the “namespace” of line 3",
                "'l'} | 'l'}, {'type': 'secret', 'name': 'ledger', 'version': 'v1.0.0', 'sha256': '', 'command': ''}"
                        + " | “plugins” has secret ledger v1.0.0 twice, the second time in line 5",
                "'format': 'reseat-cluster-copy/1' | 'real': [], 'format': 'reseat-cluster-copy/2'"
                        + " | a newer version of Reseat has written it",
                "'openbao-2.7.2' | 'vault-2.1' | a newer version of Reseat has written it, or “server” in line 2 is misspelled",
                "cluster-copy | run | it is the report of a reload",
                "'format' | 'kind' | it isn’t the copy of a cluster, because it lacks “format”",
                "[]}} | [ | it isn’t valid JSON in line 9 (it ends too early)"
            })
    void aRefusalNamesItsCause(String from, String to, String cause) {
        assertEquals(cause, assertThrows(IOException.class, () -> edited(from, to)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"prüf", "团队/😀", "a⟨U+200B⟩b"})
    void theCopyOfAnyNamespaceOpensThere(String namespace) throws IOException {
        Path file = saved(edited("team", namespace));
        try (PracticeHost practice = new PracticeHost()) {
            Practice.Started.At at =
                    assertInstanceOf(Practice.Started.At.class, practice.start(file));
            SignIn.Outcome outcome = TokenSignIn.with(TestSignIn.plain(), at.server(), at.token());
            try (Cluster cluster =
                    assertInstanceOf(SignIn.Outcome.SignedIn.class, outcome).cluster()) {
                assertInstanceOf(
                        MountReading.Own.class,
                        cluster.readMount(at.server().address(), new MountPath("pay/")));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Vault Community 2.0.1-acmebank.3, Vault Community 2.0.1",
        "Vault Enterprise 1.19.0+ent.acmebank, Vault Enterprise 1.19.0+ent",
        "OpenBao acmebank_2.7.2.1, OpenBao 2.7.2"
    })
    void withoutNamesTheServersBuildIsNotNamed(String real, String left) throws IOException {
        assertEquals(left, edited("OpenBao 2.7.2", real).withoutNames().real());
    }

    @Test
    void whatIsSavedCanBeOpened() throws IOException {
        CopyFile large = withMounts(80_000);
        assertEquals(large, CopyFile.read(saved(large)));
        assertEquals(
                "it has more than 100,000 mounts",
                assertThrows(IOException.class, () -> withMounts(100_001).file(true)).getMessage());
    }

    private static CopyFile withMounts(int count) {
        List<ClusterCopy.CopiedMount> mounts =
                IntStream.range(0, count).mapToObj(i -> mount("kv-" + i + "/", "kv", "")).toList();
        return new CopyFile(
                COPY.format(),
                COPY.real(),
                COPY.server(),
                "",
                new ClusterCopy(List.of("bao-0"), List.of(), mounts, List.of()));
    }
}
