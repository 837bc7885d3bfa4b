package dev.reseat.client.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.TestProcess;
import dev.reseat.servers.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PortOwnerTest {
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no lsof")
    void aProgramIsNamedWithItsProcess() throws IOException {
        Tool.LSOF.require();
        String server = Path.of(System.getProperty("java.home"), "bin", "jwebserver").toString();
        Process web = TestProcess.builder(server, "-b", "127.0.0.1", "-p", "0").start();
        try (BufferedReader said = web.inputReader()) {
            String address =
                    said.lines().filter(line -> line.startsWith("URL")).findFirst().orElseThrow();
            int port = Integer.parseInt(address.replaceAll(".*:(\\d+)/.*", "$1"));
            assertEquals("jwebserver (process " + web.pid() + ")", PortOwner.of(port));
        } finally {
            web.destroy();
        }
    }

    @Test
    void aFreePortHasNoOwnerToName() {
        assertEquals("another program", PortOwner.of(1));
    }
}
