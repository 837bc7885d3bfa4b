package dev.reseat.ui.board.content;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BoardConnectionTest {
    private static String badge(ServerTraits server, @Nullable String running) {
        DatabaseConnection connection =
                new DatabaseConnection(MountPath.secret("db"), "main", "pg", "v1.0.0", running);
        return new BoardConnection(connection, Optional.empty(), server)
                .badge()
                .orElseThrow()
                .word();
    }

    @Test
    void aMissingRunningVersionIsAFaultOnlyWhereTheServerReportsOne() {
        assertEquals("can’t start its plugin", badge(Example.VAULT_1_20, null));
        assertEquals("v1.0.0", badge(Example.VAULT_1_20, "v1.0.0"));
        assertEquals("set to v1.0.0", badge(Example.BAO_2_7, null));
    }
}
