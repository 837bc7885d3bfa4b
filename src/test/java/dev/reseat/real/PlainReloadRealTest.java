package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The first thing that a new user tries: `secret/` of a development server.
class PlainReloadRealTest {
    @Test
    @RealServer(Product.OPENBAO)
    void aSingleOpenBaoHasReloaded() {
        assertEquals(Optional.of(PlainSuccess.RELOADED), reload(Product.OPENBAO));
    }

    @Test
    @RealServer(Product.VAULT)
    void aSingleVaultHasReloaded() {
        assertEquals(Optional.of(PlainSuccess.RELOADED), reload(Product.VAULT));
    }

    private static Optional<PlainSuccess> reload(Product product) {
        try (DevServer server =
                        DevServer.start("plain-" + product, ServerBinary.standard(product));
                Operator operator = Operator.at(server)) {
            return PlainSuccess.of(
                    operator.run(operator.plan(Operator.mounts("secret/"), ReloadScope.LOCAL)));
        }
    }
}
