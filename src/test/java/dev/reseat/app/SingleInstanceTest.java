package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.SingleInstance.Claim;
import dev.reseat.servers.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SingleInstanceTest {
    private static final StartRequest LINK =
            new StartRequest("reseat://connect/a", null, "all-well", null, null);
    private static final StartRequest PLAIN = new StartRequest(null, null, "all-well", null, null);

    @TempDir Path folder;
    private final BlockingQueue<StartRequest> rung = new LinkedBlockingQueue<>();

    private static Claim claim(Path state, StartRequest mine) {
        return SingleInstance.claim(state, mine, Duration.ofSeconds(20));
    }

    private SingleInstance first(Path state) {
        SingleInstance first = assertInstanceOf(Claim.First.class, claim(state, PLAIN)).instance();
        first.listen(rung::add);
        return first;
    }

    @Test
    void theSecondHandsOverWhatItWasStartedWith() throws InterruptedException {
        assertFalse(InstanceSocket.exists(folder));
        try (SingleInstance _ = first(folder)) {
            assertTrue(InstanceSocket.exists(folder));
            assertInstanceOf(Claim.HandedOver.class, claim(folder, LINK));
            assertEquals(LINK, rung.poll(10, TimeUnit.SECONDS));
        }
        assertFalse(InstanceSocket.exists(folder));
        try (SingleInstance _ = first(folder)) {
            assertTrue(rung.isEmpty());
        }
    }

    /// After a power cut, a file that was being written may contain such characters.
    @Test
    void aPlaceOfTheDoorbellThatIsNoPathKeepsNobodyOut() throws IOException {
        Path place = folder.resolve("instance.at");
        Files.writeString(place, "/tmp/\0\0\0");
        assertFalse(InstanceSocket.exists(folder));
        try (SingleInstance _ = first(folder)) {
            Files.writeString(place, "/tmp/\0\0\0");
            assertInstanceOf(
                    Claim.NoAnswer.class,
                    SingleInstance.claim(folder, PLAIN, Duration.ofMillis(100)));
        }
    }

    @Test
    void anotherDataFolderIsAnotherReseat() throws IOException {
        Path other = Files.createDirectory(folder.resolve("other"));
        try (SingleInstance _ = first(folder);
                SingleInstance _ = first(other)) {
            assertTrue(rung.isEmpty());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files there have other rights")
    void onlyTheOwnerMayRing() throws IOException {
        try (SingleInstance _ = first(folder)) {
            for (String name : new String[] {"instance.lock", "instance.sock"}) {
                assertEquals(
                        "rw-------",
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(folder.resolve(name))),
                        name);
            }
        }
    }

    @Test
    void aFolderWithALongNameHasADoorbellTooAndLeavesNothing() throws Exception {
        Path deep = Files.createDirectories(folder.resolve("d".repeat(120)));
        Path socket;
        try (SingleInstance _ = first(deep)) {
            assertTrue(InstanceSocket.exists(deep));
            assertInstanceOf(Claim.HandedOver.class, claim(deep, LINK));
            assertEquals(LINK, rung.poll(10, TimeUnit.SECONDS));
            socket = Path.of(Files.readString(deep.resolve("instance.at")));
            if (!OS.WINDOWS.isCurrentOs()) {
                assertEquals(
                        "rwx------",
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(socket.getParent())));
            }
        }
        assertFalse(Files.exists(socket.getParent()));
        assertFalse(InstanceSocket.exists(deep));
    }

    @Test
    void noiseIsNotHeardAndHarmsNobody() throws Exception {
        try (SingleInstance _ = first(folder)) {
            try (SocketChannel noise = SocketChannel.open(StandardProtocolFamily.UNIX)) {
                noise.connect(UnixDomainSocketAddress.of(folder.resolve("instance.sock")));
                noise.write(ByteBuffer.wrap("x\n\n".getBytes(StandardCharsets.UTF_8)));
                assertEquals(-1, noise.read(ByteBuffer.allocate(10)));
            }
            assertInstanceOf(Claim.HandedOver.class, claim(folder, LINK));
            assertEquals(LINK, rung.poll(10, TimeUnit.SECONDS));
            assertTrue(rung.isEmpty());
        }
    }

    @Test
    void whoSaysNothingIsNotWaitedForForEver() throws Exception {
        try (SingleInstance _ = silent(folder)) {
            assertInstanceOf(
                    Claim.NoAnswer.class,
                    SingleInstance.claim(folder, LINK, Duration.ofMillis(200)));
        }
    }

    /// An instance that has the window but never listens.
    private static SingleInstance silent(Path state) {
        return assertInstanceOf(Claim.First.class, claim(state, PLAIN)).instance();
    }

    @Test
    void afterAKillTheNextOneOpensInSpiteOfWhatWasLeft() throws Exception {
        Process killed = inAProcess();
        try (BufferedReader out = killed.inputReader()) {
            assertEquals("First", out.readLine());
        } finally {
            killed.destroyForcibly();
            killed.waitFor(30, TimeUnit.SECONDS);
        }
        assertTrue(
                Files.exists(folder.resolve("instance.sock")), "nothing was left to be in the way");
        try (SingleInstance _ = first(folder)) {
            assertInstanceOf(Claim.HandedOver.class, claim(folder, LINK));
        }
    }

    @Test
    void anotherProcessFindsTheWindowTaken() throws Exception {
        try (SingleInstance _ = first(folder)) {
            Process second = inAProcess();
            try (BufferedReader out = second.inputReader()) {
                assertEquals("HandedOver", out.readLine());
            }
            assertEquals(0, second.waitFor());
            assertEquals(LINK, rung.poll(10, TimeUnit.SECONDS));
        }
    }

    private Process inAProcess() throws IOException {
        return TestProcess.builder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--module-path",
                        System.getProperty("jdk.module.path"),
                        "--patch-module",
                        "dev.reseat=" + testClasses(),
                        "--module",
                        "dev.reseat/dev.reseat.app.SingleInstanceTest$Start",
                        folder.toString())
                .redirectErrorStream(true)
                .start();
    }

    private static String testClasses() {
        return Path.of("target", "test-classes").toAbsolutePath().toString();
    }

    /// A start in its own process. Prints its result, and keeps running if it is the first.
    static final class Start {
        private Start() {}

        public static void main(String[] args) throws InterruptedException {
            Claim claim = claim(Path.of(args[0]), LINK);
            System.out.println(claim.getClass().getSimpleName());
            if (claim instanceof Claim.First) {
                Thread.currentThread().join();
            }
        }
    }
}
