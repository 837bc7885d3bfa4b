package dev.reseat.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultsTest {
    @TempDir Path folder;

    private Defaults of(String text) throws IOException {
        return Defaults.read(Files.writeString(folder.resolve("defaults.properties"), text));
    }

    @Test
    void noFileIsNoTrouble() {
        assertEquals(new Defaults(Map.of(), List.of()), Defaults.read(folder.resolve("nothing")));
    }

    @Test
    void theFileLiesWhereTheSystemKeepsSuch() {
        assertEquals(Path.of("/etc/reseat/defaults.properties"), Defaults.file("Linux", Map.of()));
        assertEquals(
                Path.of("D:/Data/reseat/defaults.properties"),
                Defaults.file("Windows 11", Map.of("ProgramData", "D:/Data")));
        assertEquals(
                Path.of("/Library/Application Support/reseat/defaults.properties"),
                Defaults.file("Mac OS X", Map.of()));
    }

    @Test
    void aTokenIsLeftOutAndToldOfWithoutItsValue() throws IOException {
        Defaults read = of("address = https://vault.corp\ntoken = hvs.secret\n");
        assertEquals(Map.of("address", "https://vault.corp"), read.values());
        assertEquals(1, read.trouble().size());
        assertFalse(read.trouble().getFirst().contains("hvs"));
    }

    @Test
    void brokenEscapesCostTheFileNotTheStart() throws IOException {
        Defaults read = of("address=\\u00zz");
        assertEquals(Map.of(), read.values());
        assertTrue(read.trouble().getFirst().contains("is ignored"));
    }

    @Test
    void aProxyIsForEveryServerButThisComputer() throws IOException {
        Properties runtime = new Properties();
        of("proxy=http://proxy.corp:3128\nno-proxy=*.internal, 10.*")
                .applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals("proxy.corp", runtime.getProperty("https.proxyHost"));
        assertEquals("3128", runtime.getProperty("http.proxyPort"));
        assertEquals(
                "localhost|127.*|[::1]|*.internal|10.*", runtime.getProperty("http.nonProxyHosts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*.internal,10.*", ".internal; 10.*", " *.internal,\u00a010.*, "})
    void hostsWithoutAProxyHaveSeveralSpellings(String written) throws IOException {
        Properties runtime = new Properties();
        of("proxy=http://proxy.corp:3128\nno-proxy=" + written)
                .applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals(
                "localhost|127.*|[::1]|*.internal|10.*", runtime.getProperty("http.nonProxyHosts"));
    }

    /// The Java runtime only knows wildcards.
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.*",
        "172.16.0.0/12, 172.16.*|172.17.*|172.18.*|172.19.*|172.20.*|172.21.*|172.22.*|172.23.*"
                + "|172.24.*|172.25.*|172.26.*|172.27.*|172.28.*|172.29.*|172.30.*|172.31.*",
        "10.1.2.6/31, 10.1.2.6|10.1.2.7",
        "192.168.1.5/32, 192.168.1.5",
        "example.com, example.com",
        "vault.corp:8200, vault.corp",
        "10.1.2.3:8200, 10.1.2.3",
    })
    void hostsNetworksAndPatternsNeedNoProxy(String written, String java) throws IOException {
        Properties runtime = new Properties();
        of("proxy=HTTP://proxy.corp:3128\nno-proxy=" + written)
                .applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals("localhost|127.*|[::1]|" + java, runtime.getProperty("http.nonProxyHosts"));
    }

    @Test
    void aPersonsOwnProxyStays() throws IOException {
        Properties runtime = new Properties();
        runtime.setProperty("https.proxyHost", "mine");
        of("proxy=http://proxy.corp:3128").applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals("mine", runtime.getProperty("https.proxyHost"));
    }

    /// Returns the properties that Java starts with on a Mac with manual proxies.
    private static Properties macWithProxies() {
        Properties runtime = new Properties();
        runtime.setProperty("os.name", "Mac OS X");
        for (String proxy : List.of("http.proxy", "https.proxy", "socksProxy")) {
            runtime.setProperty(proxy + "Host", "system");
            runtime.setProperty(proxy + "Port", "8080");
        }
        runtime.setProperty("http.nonProxyHosts", "local|*.local");
        runtime.setProperty("socksNonProxyHosts", "local|*.local");
        return runtime;
    }

    @Test
    void theDefaultsGoBeforeTheProxiesOfAMac() throws IOException {
        Properties runtime = macWithProxies();
        of("proxy=http://proxy.corp:3128\nno-proxy=10.*")
                .applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals("proxy.corp", runtime.getProperty("https.proxyHost"));
        assertEquals("3128", runtime.getProperty("https.proxyPort"));
        assertEquals("localhost|127.*|[::1]|10.*", runtime.getProperty("http.nonProxyHosts"));
        assertFalse(runtime.containsKey("socksProxyHost"));
    }

    @Test
    void noProxyAloneAddsExceptionsToTheProxiesOfAMac() throws IOException {
        Properties runtime = macWithProxies();
        of("no-proxy=10.*").applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals("system", runtime.getProperty("https.proxyHost"));
        assertEquals("local|*.local|10.*", runtime.getProperty("http.nonProxyHosts"));
        assertEquals("local|*.local|10.*", runtime.getProperty("socksNonProxyHosts"));
    }

    @Test
    void aMacWithoutDefaultsKeepsItsProxies() throws IOException {
        Properties runtime = macWithProxies();
        of("").applyProxy(new RuntimeProxy(runtime, Map.of()));
        assertEquals(macWithProxies(), runtime);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void aPersonsOwnProxyStaysOnAMac(String variable) throws IOException {
        Properties runtime = macWithProxies();
        runtime.setProperty("https.proxyHost", "mine");
        Map<String, String> environment = Map.of(variable, "-Xmx2g -Dhttps.proxyHost=mine");
        of("proxy=http://proxy.corp:3128").applyProxy(new RuntimeProxy(runtime, environment));
        assertEquals("mine", runtime.getProperty("https.proxyHost"));
    }

    @Test
    void whatIsNoProxyIsLeftOut() throws IOException {
        Defaults read = of("proxy=http://user:pw@proxy.corp:3128");
        assertEquals(Map.of(), read.values());
        assertFalse(read.trouble().getFirst().contains("pw"));
    }

    /// The first column is what worked before paths could be written as they are.
    @ParameterizedTest
    @CsvSource({
        "C:\\\\certs\\\\users\\\\ca.pem, C:\\certs\\users\\ca.pem",
        "C:/certs/ca.pem, C:/certs/ca.pem",
        "/etc/Pr\\u00fcfung/ca.pem, /etc/Prüfung/ca.pem",
        "C:\\ProgramData\\vault\\tls\\ca.pem, C:\\ProgramData\\vault\\tls\\ca.pem",
        "C:\\certs\\users\\ca.pem, C:\\certs\\users\\ca.pem",
        "C:\\new\\ca.pem, C:\\new\\ca.pem",
        "\\\\server\\share\\ca.pem, \\\\server\\share\\ca.pem",
    })
    void aWindowsPathIsReadAsItIsWritten(String written, String path) throws IOException {
        Defaults read = of("# a comment\\\ncacert = " + written + "\r\nnamespace = it\r\n");
        assertEquals(Map.of("cacert", path, "namespace", "it"), read.values());
        assertEquals(List.of(), read.trouble());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"it/ops\"", "'it/ops'", "\u00a0it/ops\u00a0", "  it/ops  "})
    void quotesAndBlanksAroundAValueDoNotCount(String written) throws IOException {
        assertEquals(Map.of("namespace", "it/ops"), of("namespace =" + written).values());
    }

    @Test
    void aLineCanGoOnInTheNext() throws IOException {
        assertEquals(
                Map.of("no-proxy", "*.internal,10.*"),
                of("no-proxy = *.internal,\\\n    10.*").values());
    }

    @Test
    void aByteOrderMarkNamesTheEncoding() throws IOException {
        Path file = folder.resolve("defaults.properties");
        String text = "address = https://vault.example.com:8200\nnamespace = prüfung\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            Files.write(file, text.getBytes(charset));
            assertEquals("prüfung", Defaults.read(file).values().get("namespace"));
        }
        Files.writeString(file, "\uFEFF" + text);
        assertEquals(
                Map.of("address", "https://vault.example.com:8200", "namespace", "prüfung"),
                Defaults.read(file).values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy = http://127.0.0.1:99999",
                "proxy = http://proxy.corp:0",
                "proxy = proxy.corp:3128",
                "software = perhaps",
                "address = https://",
                "namespace = it ; ours",
                "cacert = /etc/ssl/corp.pem ; ours",
                "no-proxy = *.internal#ours too",
                "color = red"
            })
    void whatIsWrongIsIgnoredAndNamed(String line) throws IOException {
        Defaults read = of(line);
        assertEquals(Map.of(), read.values());
        assertEquals(1, read.trouble().size());
        assertTrue(read.trouble().getFirst().contains(line.split(" ", 2)[0]), read::toString);
    }

    @ParameterizedTest
    @CsvSource({"true,true", "Yes,true", "1,true", "on,true", "FALSE,false", "no,false", "0,false"})
    void yesAndNoHaveSeveralSpellings(String word, boolean software) throws IOException {
        assertEquals(software, of("software=" + word).software());
    }

    @ParameterizedTest
    @ValueSource(strings = {" # our CA", "\t#ours", " // ours", " ! ours", " # from C:\\certs\\"})
    void aCommentAfterAValueIsLeftOut(String comment) throws IOException {
        String text =
                "cacert = \"/etc/ssl/corp.pem\"%1$s\nno-proxy = *.internal%1$s\nsoftware = yes%1$s\nnamespace =%1$s\n"
                        .formatted(comment);
        assertEquals(
                new Defaults(
                        Map.of(
                                "cacert",
                                "/etc/ssl/corp.pem",
                                "no-proxy",
                                "*.internal",
                                "software",
                                "yes"),
                        List.of()),
                of(text));
    }

    @Test
    void aPathThatExistsMayLookLikeAComment() throws IOException {
        String path = Files.createFile(folder.resolve("CA #2.pem")).toString().replace('\\', '/');
        assertEquals(Map.of("cacert", path), of("cacert = " + path).values());
    }
}
