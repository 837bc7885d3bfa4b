package dev.reseat.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NoRouteTest {

    @Test
    void onlyMacOsNamesItsSettingForWhichTheAppGivesAReason() throws IOException {
        assertTrue(ConnectionErrors.noRoute("Mac OS X").contains("Local Network"));
        assertEquals("no route to that host", ConnectionErrors.noRoute("Linux"));
        assertTrue(
                Files.readString(Path.of("packaging/jpackage/macos.args"))
                        .contains("--resource-dir packaging/macos"));
        assertTrue(
                Files.readString(Path.of("packaging/macos/Info.plist"))
                        .contains("NSLocalNetworkUsageDescription"));
    }
}
