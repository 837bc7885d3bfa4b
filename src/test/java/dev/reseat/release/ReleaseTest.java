package dev.reseat.release;

import static dev.reseat.fakes.Shipped.AMD64;
import static dev.reseat.fakes.Shipped.ARM64;
import static dev.reseat.fakes.Shipped.bytes;
import static dev.reseat.fakes.Shipped.elf;
import static dev.reseat.fakes.Shipped.file;
import static dev.reseat.fakes.Shipped.goInfo;
import static dev.reseat.fakes.Shipped.gzip;
import static dev.reseat.fakes.Shipped.hex;
import static dev.reseat.fakes.Shipped.sha256;
import static dev.reseat.fakes.Shipped.special;
import static dev.reseat.fakes.Shipped.tar;
import static dev.reseat.fakes.Shipped.tarHeader;
import static dev.reseat.fakes.Shipped.zip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Shipped.Item;
import dev.reseat.release.ReleaseException.Code;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseTest {
    private static final byte[] PROGRAM = elf(ARM64, "the plugin");
    private static final Item INSIDE = file("corp-sso", PROGRAM);
    private static final Item LICENSE = file("LICENSE.txt", "Mozilla Public License");
    private static final byte[] ZIP = zip(LICENSE, INSIDE);
    private static final String ZIP_NAME = "corp-sso_1.2.0_linux_arm64.zip";
    private static final Item ARCHIVE = file(ZIP_NAME, ZIP);
    private static final String OTHER_SUM = "0".repeat(64);

    @TempDir private Path folder;

    private Release read(Item... dropped) throws ReleaseException {
        return Release.read(Stream.of(dropped).map(item -> item.in(folder)).toList());
    }

    private Program program(Item... dropped) throws ReleaseException {
        return read(dropped).programOf("corp-sso");
    }

    private void assertRefused(Code code, String says, Item... dropped) {
        assertFails(code, says, () -> program(dropped));
    }

    private static void assertFails(Code code, String says, Executable work) {
        ReleaseException refusal = assertThrows(ReleaseException.class, work);
        assertEquals(code, refusal.code(), refusal::why);
        assertTrue(refusal.why().contains(says), refusal::why);
    }

    private static List<ProgramCheck.Code> codes(Program program) {
        return program.checks().stream().map(ProgramCheck::code).toList();
    }

    private List<String> filesInFolder() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.skip(1).map(p -> String.valueOf(p.getFileName())).sorted().toList();
        }
    }

    @Test
    void everyPackingGivesTheSumOfTheProgramAndSavesIt() throws Exception {
        byte[] tar =
                tar(
                        special("d/", '5', ""),
                        LICENSE,
                        file("d/install.sh", "#!/bin/sh"),
                        file("d/p", PROGRAM));
        for (byte[] packed : List.of(PROGRAM, ZIP, tar, gzip(tar), gzip(PROGRAM))) {
            Program program = program(file("download_1.2.0", packed));
            assertEquals(sha256(PROGRAM), program.sha256());
            assertEquals("Linux, arm64", program.description());
            assertEquals("v1.2.0", program.version());
            assertEquals(List.of(ProgramCheck.Code.SUM_UNCHECKED), codes(program));

            Path saved = folder.resolve("saved");
            program.save(saved, false);
            assertArrayEquals(PROGRAM, Files.readAllBytes(saved));
            assertTrue(Files.isExecutable(saved));
            Files.delete(saved);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "corp-sso_1.2.0_SHA256SUMS, '%s  %s'",
        "checksums.txt, '%s *./dist/%s'",
        "SHA256SUMS (1), 'SHA256 (%2$s) = %1$S'",
        "sha256sum.txt, 'SHA2-256(%2$s)= %1$s'",
        "corp-sso_1.2.0_linux_arm64.zip.sha256, '%s'",
    })
    void aListBesideTheArchiveConfirmsOrRefusesIt(String name, String form) throws Exception {
        String before =
                "-----BEGIN PGP SIGNED MESSAGE-----\r\n" + "1".repeat(64) + "  other.zip\r\n";
        file(name, before + String.format(Locale.ROOT, form, sha256(ZIP), ZIP_NAME) + "\r\n")
                .in(folder);
        assertEquals(
                new ProgramCheck(
                        ProgramCheck.Code.SUM_CONFIRMED,
                        "The archive matches its sum in " + name + "."),
                program(ARCHIVE).checks().getFirst());

        Item wrong = file(name, before + String.format(Locale.ROOT, form, OTHER_SUM, ZIP_NAME));
        assertRefused(Code.OTHER_SUM, "doesn’t match its sum in " + name, wrong, ARCHIVE);
        assertRefused(Code.OTHER_SUM, name, ARCHIVE);
        assertRefused(Code.OTHER_SUM, name, file("corp-sso_1.2.0_linux_arm64 (1).zip", ZIP));
    }

    @Test
    void aListMayNameTheProgramInsideOrTheFileBeforeItWasRenamed() throws Exception {
        Item windows = file("sums", INSIDE.line().getBytes(StandardCharsets.UTF_16));
        assertEquals(List.of(ProgramCheck.Code.SUM_CONFIRMED), codes(program(ARCHIVE, windows)));
        assertEquals(
                ProgramCheck.Code.SUM_CONFIRMED,
                codes(program(file("new.zip", ZIP), file("sums", ARCHIVE.line()))).getFirst());
        assertRefused(
                Code.OTHER_SUM,
                "corp-sso doesn’t match",
                ARCHIVE,
                file("sums", OTHER_SUM + "  corp-sso"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1251", "UTF-16LE", "UTF-16BE"})
    void aListThatHasLostTheNameIsNeverSkippedInSilence(String encoding) throws Exception {
        byte[] list = (OTHER_SUM + "  отдел\n").getBytes(Charset.forName(encoding));

        assertRefused(Code.NOT_LISTED, "save it in UTF-8", ARCHIVE, file("release.txt", list));
        assertRefused(Code.NO_PROGRAM, "save it in UTF-8", file("SHA256SUMS", list));
        ProgramCheck beside = program(ARCHIVE).checks().getFirst();
        assertEquals(ProgramCheck.Code.SUM_UNCHECKED, beside.code());
        assertTrue(beside.text().contains("save it in UTF-8"), beside::text);
    }

    @Test
    void otherLinesOfAListMayBeInAnyEncoding() throws Exception {
        String lines = "# Отдел\n" + OTHER_SUM + "  отдел\n" + ARCHIVE.line();
        Item list = file("SHA256SUMS", lines.getBytes(Charset.forName("windows-1251")));

        assertEquals(ProgramCheck.Code.SUM_CONFIRMED, codes(program(ARCHIVE, list)).getFirst());
    }

    @Test
    void tooManyBytesOfListsAreRefusedUnlessTheRightOneIsChosen() throws Exception {
        Item own = file("checksums.txt", ARCHIVE.line());
        List<Path> lists = new ArrayList<>(List.of(own.in(folder)));
        String filler = "#".repeat(999_000);
        for (int i = 0; i < 10; i++) {
            lists.add(file("SHA256SUMS." + i, filler).in(folder));
        }
        assertEquals(ProgramCheck.Code.SUM_CONFIRMED, codes(program(ARCHIVE)).getFirst());

        lists.add(file("SHA256SUMS.10", filler).in(folder));

        assertRefused(Code.TOO_LARGE, "larger than 10 MB together", ARCHIVE);
        assertFails(Code.TOO_LARGE, "larger than 10 MB together", () -> Release.read(lists));
        assertEquals(ProgramCheck.Code.SUM_CONFIRMED, codes(program(ARCHIVE, own)).getFirst());
    }

    @Test
    void theSumOfAnotherLineDoesNotConfirmAFileThatTheListNames() {
        String list = OTHER_SUM + "  " + ZIP_NAME + "\n" + file("for_amd64.zip", ZIP).line();
        assertRefused(Code.OTHER_SUM, ZIP_NAME, ARCHIVE, file("sums", list));
    }

    @Test
    void theListOfAnotherReleaseIsIgnoredBesideTheFileAndRefusedWithIt() throws Exception {
        Item older = file("checksums.txt", OTHER_SUM + "  corp-sso_1.1.0_linux_arm64.zip");
        assertRefused(Code.NOT_LISTED, "has no line for " + ZIP_NAME, ARCHIVE, older);
        assertEquals(List.of(ProgramCheck.Code.SUM_UNCHECKED), codes(program(ARCHIVE)));
        assertRefused(Code.NOT_LISTED, "is a web page", ARCHIVE, file("SHA256SUMS", "<html>"));
    }

    @Test
    void aListAboveTheLimitNamesItAlsoBesideTheFile() throws ReleaseException {
        Item list = file("SHA256SUMS", (ARCHIVE.line() + "\n").repeat(12_000));

        assertRefused(Code.NOT_LISTED, "larger than 1 MB", ARCHIVE, list);
        ProgramCheck beside = program(ARCHIVE).checks().getFirst();
        assertEquals(ProgramCheck.Code.SUM_UNCHECKED, beside.code());
        assertTrue(beside.text().contains("SHA256SUMS is larger than 1 MB"), beside::text);
    }

    private static String sha512(byte[] content) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(content));
    }

    @ParameterizedTest
    @CsvSource({
        "corp-sso_1.2.0_linux_arm64.zip.sha512, '%s'",
        "SHA512SUMS, '%s  %s'",
        "CHECKSUM, 'SHA512 (%2$s) = %1$s'",
        "sha512.txt, 'Algorithm  Hash  Path%n---------  ----  ----%nSHA512     %S   C:\\Users\\Ada L\\%s'",
    })
    void sha512ConfirmsOrRefuses(String name, String form) throws Exception {
        Item right = file(name, String.format(Locale.ROOT, form, sha512(ZIP), ZIP_NAME));
        assertEquals(List.of(ProgramCheck.Code.SUM_CONFIRMED), codes(program(ARCHIVE, right)));
        assertEquals(List.of(ProgramCheck.Code.SUM_CONFIRMED), codes(program(ARCHIVE)));

        Item wrong = file(name, String.format(Locale.ROOT, form, "a".repeat(128), ZIP_NAME));
        assertRefused(Code.OTHER_SUM, name, ARCHIVE, wrong);
        assertRefused(Code.OTHER_SUM, name, ARCHIVE);
    }

    @Test
    void aWrongTableOfPowerShellIsRefusedIfGivenAndIgnoredUnderAnUnusualNameBeside()
            throws Exception {
        Item table =
                file("hashes.txt", "SHA256     " + OTHER_SUM + "   C:\\Users\\Ada\\" + ZIP_NAME);
        assertRefused(Code.OTHER_SUM, "hashes.txt", ARCHIVE, table);
        assertEquals(List.of(ProgramCheck.Code.SUM_UNCHECKED), codes(program(ARCHIVE)));
    }

    @Test
    void sha512MayBeThatOfTheProgramInsideButNeverReachesTheCatalog() throws Exception {
        Item list = file("sums", sha512(PROGRAM) + "  corp-sso");
        Program program = program(ARCHIVE, list);
        assertEquals(List.of(ProgramCheck.Code.SUM_CONFIRMED), codes(program));
        assertEquals(sha256(PROGRAM), program.sha256());
        assertRefused(Code.NO_PROGRAM, "without the SHA-256", list);
    }

    @Test
    void aRightListDoesNotExcuseAnotherThatTheUserGave() {
        Item right = file("SHA256SUMS", ARCHIVE.line());
        String wrong = "a".repeat(128) + "  ";
        assertRefused(Code.OTHER_SUM, "in b", ARCHIVE, right, file("b", wrong + ZIP_NAME));
        assertRefused(Code.OTHER_SUM, "in b", ARCHIVE, right, file("b", wrong + "corp-sso"));
        assertRefused(Code.NOT_LISTED, "b has no line", ARCHIVE, right, file("b", wrong + "x.zip"));
        assertRefused(Code.NOT_LISTED, "web page", ARCHIVE, right, file("SHA512SUMS", "<html>"));
        assertRefused(
                Code.OTHER_SUM,
                "in b",
                ARCHIVE,
                file("b", ARCHIVE.line() + "\n" + wrong + ZIP_NAME));
    }

    @ParameterizedTest
    @CsvSource({
        "a.txt, 'SHA256  %s  C:\\Users\\Ada\\Down...', 64",
        "a.txt, 'Algorithm : SHA256%nHash      : %s', 64",
        "a.txt, 'SHA256 hash of a.zip:%n%s%nCertUtil: done', 64",
        "a.csv, '\"SHA256\",\"%s\",\"a.zip\"', 64",
        "a.txt, '%s  a.zip', 96",
        "a.txt, '%s  a.zip', 40",
        "a.txt, 'MD5 (a.zip) = %s', 32",
        "a.zip.md5, 'x%s', 0",
        "a.zip.sha512, '%s', 0",
        "hashes.json, '{\"a.zip\": \"%s\"}', 64",
        "checksums.md, '| a.zip | %s |', 64",
        "B2SUMS, '%s  corp-sso', 128",
        "checksums.json, '{\"a.zip\": \"%s\"}', 64",
    })
    void checksumsThatCannotBeUsedAreRefused(String name, String form, int digits) {
        Item sums = file(name, String.format(Locale.ROOT, form, "a".repeat(digits)));
        assertRefused(Code.NOT_LISTED, name, ARCHIVE, sums);
    }

    @Test
    void otherFilesOfAReleaseAreOnlyNamedAsUnused() throws Exception {
        Release release =
                read(
                        ARCHIVE,
                        LICENSE,
                        file("hashicorp-notes.md", "* " + "a".repeat(40) + " Mend the login"),
                        file("corp-sso.sbom.json", "{\"sha256\": \"" + OTHER_SUM + "\"}"),
                        file("checksums.txt.sigstore.json", "{}"));
        assertEquals(4, release.unused().size());
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, 'vault plugin register -sha256=%s auth corp-sso'",
        "corp-sso.spdx, 'PackageChecksum: SHA256: %s'",
        "values.yaml, 'image: corp-sso@sha256:%s'",
        "plugin.hcl, 'sha256sum = \"%s\"'",
        "vault-plugin-secrets-b2_1.2.0.sbom.json, '{\"sha256\": \"%s\"}'",
        "vault-plugin-auth-digest_1.2.0_manifest.json, '{}'",
        "checksums.txt.intoto.jsonl, '{}'",
        "SHA256SUMS.p7s, '-----BEGIN PKCS7-----'",
    })
    void aDocumentOfTheReleaseIsNoChecksumList(String name, String form) throws Exception {
        Item document = file(name, String.format(Locale.ROOT, form, OTHER_SUM));
        Release release = read(ARCHIVE, file("SHA256SUMS", ARCHIVE.line()), document);
        assertEquals(1, release.unused().size());
    }

    @Test
    void aListThatFollowsIsComparedAndASignatureIsNamedAsUnused() throws Exception {
        Release first = read(ARCHIVE, file("SHA256SUMS.sig", "MEUCIQ=="));
        assertTrue(first.unused().getFirst().text().contains("checks no signatures"));
        Release then = first.then(List.of(file("sums", ARCHIVE.line()).in(folder)));
        assertEquals(List.of(ProgramCheck.Code.SUM_CONFIRMED), codes(then.programOf("corp-sso")));
        assertEquals(
                "p",
                then.then(List.of(file("p", PROGRAM).in(folder))).programOf("corp-sso").name());
    }

    @Test
    void aListAloneOffersItsLineForLinuxUnlessThatIsAnArchive() throws Exception {
        String lines =
                Stream.of("darwin_arm64", "linux_amd64", "linux_amd64.deb", "windows_amd64.exe")
                        .map(end -> OTHER_SUM + "  demo_1.9.0_" + end + "\n")
                        .reduce("", String::concat);
        Item list = file("demo_1.9.0.checksums.txt", lines);
        assertRefused(Code.UNDECIDED, "is a checksum list", list);
        List<Program> offered = read(list).programs();
        assertEquals(
                List.of("demo_1.9.0_linux_amd64"), offered.stream().map(Program::name).toList());
        assertEquals(List.of(ProgramCheck.Code.PROGRAM_UNREAD), codes(offered.getFirst()));
        assertFails(
                Code.NOT_SAVED,
                "only its checksum",
                () -> offered.getFirst().save(folder.resolve("p"), true));

        assertRefused(Code.NO_PROGRAM, "choose the archive", file("SHA256SUMS", ARCHIVE.line()));
    }

    @ParameterizedTest
    @CsvSource({
        "'', is empty",
        "4e6f7420466f756e64, is a text",
        "0a3c21444f43, is a web page",
        "7b2261223a317d, is a JSON text",
        "213c617263683e0a64656269616e, is a Debian package",
        "edabeedb03, is an RPM package",
        "fd377a585a00, is an xz archive",
        "8902330400010800, is a signature",
        "cafebabe00000041, is a file of an unknown kind",
    })
    void anythingElseIsCalledByItsName(String begin, String says) {
        assertRefused(
                Code.NO_PROGRAM,
                says + ", not a program.",
                file("demo_1.9.0_linux_amd64", hex(begin)));
    }

    @ParameterizedTest
    @CsvSource({"4d5a9000, Windows", "cffaedfe07, macOS", "cafebabe00000002, macOS"})
    void aProgramForAnotherSystemIsOnlyTakenIfTheUserNamesIt(String begin, String system)
            throws Exception {
        Item foreign = file("corp-sso", hex(begin));
        assertRefused(Code.UNDECIDED, "is a program for " + system, foreign);
        assertRefused(
                Code.UNDECIDED,
                "holds a program for " + system,
                file("a.zip", zip(foreign, file("corp-sso.sh", "#!/bin/sh"))));
        assertTrue(codes(read(foreign).named("corp-sso")).contains(ProgramCheck.Code.OTHER_SYSTEM));
    }

    @Test
    void anotherUnixIsToldByTheHeaderOrByGo() throws Exception {
        byte[] bsd = elf(AMD64, "");
        bsd[7] = 9;
        assertEquals("FreeBSD, amd64", program(file("p", bsd)).description());
        Program solaris = program(file("p", elf(AMD64, goInfo("build\tGOOS=solaris"))));
        assertEquals("Solaris, amd64", solaris.description());
        assertTrue(codes(solaris).contains(ProgramCheck.Code.OTHER_SYSTEM));
    }

    @Test
    void ofSeveralProgramsOnlyOneNamedAfterThePluginIsTakenUnasked() throws Exception {
        Item tool = file("corp-sso-cli", elf(ARM64, "a tool"));
        Item plugin = file("bin/vault-plugin-auth-corp-sso", PROGRAM);
        assertEquals(sha256(PROGRAM), program(file("a.zip", zip(tool, plugin))).sha256());

        Item both =
                file(
                        "a.zip",
                        zip(
                                file("amd64/corp-sso", elf(AMD64, "")),
                                file("arm64/corp-sso", PROGRAM)));
        assertRefused(Code.UNDECIDED, "There are 2 programs", both);
        assertFails(Code.UNDECIDED, "More than one", () -> read(both).named("corp-sso"));
        assertEquals(sha256(PROGRAM), read(both).named("arm64/corp-sso").sha256());
    }

    @Test
    void aScriptIsAProgramUnlessItMayBelongToTheSourceCode() throws Exception {
        assertEquals("script", program(file("start", "#!/bin/sh\n")).description());
        assertRefused(
                Code.UNDECIDED,
                "source code",
                file("v1.2.0.tar.gz", gzip(tar(LICENSE, file("scripts/build.sh", "#!/bin/sh\n")))));
    }

    @Test
    void anArchiveWithoutAProgramSaysWhatItHolds() {
        assertRefused(
                Code.NO_PROGRAM,
                "only inner.zip (a zip archive), LICENSE.txt (a text), corp-sso (a link).",
                file(
                        "a.tgz",
                        gzip(tar(LICENSE, special("corp-sso", '2', ""), file("inner.zip", ZIP)))));
        assertRefused(Code.NO_PROGRAM, "holds no files", file("a.zip", zip()));
        assertRefused(Code.NO_PROGRAM, "only a (a web page)", file("a.gz", gzip(bytes("<html>"))));
    }

    @Test
    void longNamesOfGnuAndPaxAreRead() throws Exception {
        String name = "d".repeat(120) + "/corp-sso";
        for (Item extension :
                List.of(
                        special("L", 'L', name + "\0"),
                        special("x", 'x', "139 path=" + name + "\n"))) {
            assertEquals(name, program(file("a.tar", tar(extension, file("cut", PROGRAM)))).name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../corp-sso", "/corp-sso", "..\\corp-sso", "a\nb/corp-sso"})
    void aNameInAnArchiveNeverBecomesAPath(String name) throws Exception {
        Item entry = file(name, PROGRAM);
        Path deep = Files.createDirectories(folder.resolve("a").resolve("b"));
        for (byte[] packed : List.of(zip(entry), tar(entry))) {
            Program program =
                    Release.read(List.of(file("r", packed).in(deep))).programOf("corp-sso");
            program.save(deep.resolve("saved"), false);
            assertFalse(program.name().contains("\n"));
            assertEquals(List.of("a", "b", "r", "saved"), filesInFolder());
        }
    }

    @Test
    void aFileThatEndsEarlyIsRefusedWhereverItEnds() {
        byte[] tar = tar(INSIDE, LICENSE);
        for (byte[] whole : List.of(PROGRAM, ZIP, gzip(tar), gzip(PROGRAM))) {
            for (int length = 4; length < whole.length; length += 3) {
                assertRefused(
                        Code.DAMAGED,
                        "Download it again",
                        file("cut", Arrays.copyOf(whole, length)));
            }
        }
        assertRefused(Code.DAMAGED, "incomplete", file("cut", Arrays.copyOf(tar, 1024)));
    }

    @Test
    void aWrongCrcInAZipIsRefused() {
        byte[] damaged = zip(INSIDE);
        damaged[directory(damaged) + 16] ^= 1;
        assertRefused(Code.DAMAGED, "damaged", file("a.zip", damaged));
    }

    @ParameterizedTest
    @CsvSource({"9, Deflate64", "12, bzip2", "77, method 77"})
    void aZipWithAnUnknownMethodIsNotCalledDamaged(byte method, String name) {
        byte[] packed = zip(INSIDE);
        packed[directory(packed) + 10] = method;
        assertRefused(Code.UNREADABLE, name + ", which Reseat can’t unpack", file("a.zip", packed));
    }

    private static int directory(byte[] zip) {
        return new String(zip, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
    }

    @Test
    void aStatedSizeOrCountOverTheLimitIsRefusedUnread() {
        byte[] zip = zip(INSIDE);
        ByteBuffer.wrap(zip)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(directory(zip) + 24, 2_000_000_000);
        assertRefused(Code.TOO_LARGE, "more than 1 GB", file("a.zip", zip));
        assertRefused(
                Code.TOO_LARGE,
                "more than 1 GB",
                file("a.tgz", gzip(tarHeader("p", 3_000_000_000L, '0'))));
        Item[] many =
                IntStream.rangeClosed(0, 10_000)
                        .mapToObj(i -> file("f" + i, ""))
                        .toArray(Item[]::new);
        assertRefused(Code.TOO_LARGE, "10,000 files", file("a.tar", tar(many)));
    }

    @Test
    void aHugeDirectoryOfAZipIsNotLoaded() {
        ByteBuffer zip64 = ByteBuffer.allocate(100).order(ByteOrder.LITTLE_ENDIAN);
        zip64.put(bytes("PK\3\4PK\6\6"))
                .putLong(36, 9_000_000)
                .put(60, bytes("PK\6\7"))
                .putLong(68, 4);
        assertRefused(Code.TOO_LARGE, "10,000 files", file("a.zip", zip64.array()));
    }

    /// A zip64 record needn't be near the end.
    @Test
    void bothKindsOfEndRecordAreBoundedInTheSizeThatTheyState() {
        int end = 12_000_000;
        ByteBuffer plain = ByteBuffer.allocate(end + 22).order(ByteOrder.LITTLE_ENDIAN);
        plain.put(bytes("PK\3\4")).put(end, bytes("PK\5\6")).putInt(end + 12, 11_000_000);
        assertRefused(Code.TOO_LARGE, "list of files", file("a.zip", plain.array()));

        ByteBuffer zip64 = ByteBuffer.allocate(end + 22).order(ByteOrder.LITTLE_ENDIAN);
        zip64.put(bytes("PK\3\4")).put(11_500_000, bytes("PK\6\6")).putLong(11_500_040, 11_000_000);
        zip64.put(end - 20, bytes("PK\6\7")).putLong(end - 12, 11_500_000);
        zip64.put(end, bytes("PK\5\6")).putInt(end + 12, -1);
        assertRefused(Code.TOO_LARGE, "list of files", file("b.zip", zip64.array()));
    }

    @Test
    void unpackingStopsAtTheLimitIfNoSizeIsStated() {
        String member = new String(gzip(new byte[10_000_000]), StandardCharsets.ISO_8859_1);
        assertRefused(Code.TOO_LARGE, "more than 1 GB", file("zeros.gz", member.repeat(101)));
    }

    /// Hashing this file would take minutes.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the file must be sparse")
    void aHugeFileIsNotRead() throws IOException {
        Path file = ARCHIVE.in(folder);
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(500_000_000_000L);
        }
        assertFails(Code.TOO_LARGE, "larger than 1 GB", () -> Release.read(List.of(file)));
    }

    @Test
    void whatCannotBeReadSaysWhy() {
        assertFails(Code.UNREADABLE, "it is a folder", () -> Release.read(List.of(folder)));
        assertFails(
                Code.UNREADABLE,
                "it doesn’t exist",
                () -> Release.read(List.of(folder.resolve("gone"))));
    }

    @ParameterizedTest
    @CsvSource({
        "'mod\texample.com/p\tv0.25.0\th1:x', v0.25.0",
        "'mod\texample.com/p\tv2.1.0-rc.1+dirty\t', v2.1.0-rc.1",
        "'mod\texample.com/p\t(devel)\t|build\t-ldflags=\"-s -X main.version=1.4.0 -X main.commit=ab\"', v1.4.0",
        "'mod\texample.com/p\tv0.3.1-0.20250102030405-0123456789ab\t', ''",
        "'mod\texample.com/p\t(devel)\t|dep\texample.com/q\tv1.0.0\th1:x', ''",
    })
    void goTellsTheVersionIfNoNameDoes(String lines, String version) throws Exception {
        // The information begins across two reads.
        String body = "x".repeat(16_384 - 64 - 8) + goInfo(lines.replace('|', '\n'));
        assertEquals(version, program(file("p", elf(AMD64, body))).version());
    }

    @Test
    void aNameThatContradictsGoIsWarnedOf() throws Exception {
        byte[] built = elf(AMD64, goInfo("mod\texample.com/p\tv1.1.0\t"));
        assertTrue(
                codes(program(file("p_1.2.0", built))).contains(ProgramCheck.Code.VERSIONS_DIFFER));
        assertEquals(
                List.of(ProgramCheck.Code.SUM_UNCHECKED),
                codes(program(file("p_1.1.0+ent", built))));
    }

    @Test
    void savingLosesNothingAndLeavesNoPart() throws Exception {
        Program program = program(ARCHIVE);
        Path old = file("old", "the old version").in(folder);
        assertFails(Code.NOT_SAVED, "another file has that name", () -> program.save(old, false));
        assertFails(
                Code.NOT_SAVED,
                "replace its archive",
                () -> program.save(folder.resolve(ZIP_NAME), true));
        assertFails(
                Code.NOT_SAVED,
                "folder doesn’t exist",
                () -> program.save(folder.resolve("no/p"), true));
        file(ZIP_NAME, zip(LICENSE, file("corp-sso", elf(ARM64, "another")))).in(folder);
        assertFails(Code.NOT_SAVED, "has changed since it was read", () -> program.save(old, true));

        assertEquals("the old version", Files.readString(old));
        assertEquals(List.of(ZIP_NAME, "old"), filesInFolder());
        program(ARCHIVE).save(old, true);
        assertArrayEquals(PROGRAM, Files.readAllBytes(old));
    }
}
