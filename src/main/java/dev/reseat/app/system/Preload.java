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

    /// In the order of their use: by the log, Jackson, addresses and OkHttp.
    private static void run() {
        var _ = ZoneId.systemDefault();
        var _ = BigDecimal.ONE.signum();
        var _ = Normalizer.normalize("a", Normalizer.Form.NFKC);
        var _ = Security.getProviders();
    }
}
