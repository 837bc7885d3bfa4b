package dev.reseat.app.system;

import java.math.BigDecimal;
import java.security.Security;
import java.text.Normalizer;
import java.time.ZoneId;

/// Initializes slow parts of the JDK on a second core, while a command reads its arguments. The AOT cache can't hold their tables.
/// Touches no other classes, because two threads that initialize a circle of classes can deadlock.
public final class Preload {
    private Preload() {}

    public static void start() {
        Thread.ofPlatform().daemon().name("preload").start(Preload::run);
    }

    /// In the order of their use: by the log, addresses, OkHttp and Jackson.
    private static void run() {
        var _ = ZoneId.systemDefault();
        var _ = Normalizer.normalize("a", Normalizer.Form.NFKC);
        var _ = Security.getProviders();
        var _ = BigDecimal.ONE.signum();
    }
}
