package dev.reseat.reload;

import dev.reseat.vault.snapshot.DatabaseLogin;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Counts the idle sessions that resets leave, for each host and each login. A connection that shows no host counts for neither.
public final class IdleSessions {
    /// Limits the sessions at one host, because a job may make one run after the other.
    public static final int FOR_HOST = 8;

    /// Limits those of one login. Two are needed, because after a root rotation only one of its connections still works.
    public static final int FOR_LOGIN = 2;

    private final Map<Integer, Integer> byHost = new HashMap<>();
    private final Map<DatabaseLogin, Integer> byLogin = new HashMap<>();

    /// Counts sessions of a login.
    ///
    /// @param count negative to take sessions back
    public void add(@Nullable DatabaseLogin login, int count) {
        if (login != null) {
            byHost.merge(login.host(), count, Integer::sum);
            byLogin.merge(login, count, Integer::sum);
        }
    }

    /// Returns true if one more session stays within both limits.
    ///
    /// @param reserved those that are set aside for later resets
    public boolean allow(@Nullable DatabaseLogin login, IdleSessions reserved) {
        return login == null
                || (atHost(login) + reserved.atHost(login) < FOR_HOST
                        && of(login) + reserved.of(login) < FOR_LOGIN);
    }

    private int atHost(DatabaseLogin login) {
        return byHost.getOrDefault(login.host(), 0);
    }

    private int of(DatabaseLogin login) {
        return byLogin.getOrDefault(login, 0);
    }
}
