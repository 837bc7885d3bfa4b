package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.client.tls.SystemAuthorities;
import dev.reseat.fakes.AskedVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// The variables for proxies and authorities stand in `reference.md` and the man page.
class ReferenceVariablesTest {
    @Test
    void everyVariableIsNamed() throws IOException {
        AskedVariables asked = new AskedVariables();
        new EnvironmentProxies(asked, () -> null);
        new SystemAuthorities("Linux", asked, Path.of("/nowhere")).read();
        assertTrue(asked.names().contains("SSL_CERT_FILE"), asked.names()::toString);

        for (String file : List.of("src/docs/reference.md", "packaging/linux/reseat.1")) {
            String text = Files.readString(Path.of(file));
            for (String name : asked.names()) {
                String upper = name.toUpperCase(Locale.ROOT);
                assertTrue(
                        text.contains(upper) || text.contains(upper.replace("BAO_", "VAULT_")),
                        file + " lacks " + name);
            }
        }
    }
}
