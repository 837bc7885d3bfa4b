package dev.reseat.truth;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.Scope;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The scope that the administrator of a scenario asks for.
enum Reach {
    /// None, so that Reseat chooses.
    DEFAULT,
    GLOBAL,
    THIS_NODE,
    NODE_BY_NODE;

    /// Chooses as the window does, which offers a scope only where the server has it.
    Scope scope(Assessment now, ReloadTarget target, @Nullable String version) {
        Scope usual = Scope.usual(now, target, version, List.of());
        Scope wanted =
                switch (this) {
                    case DEFAULT -> usual;
                    case GLOBAL -> Scope.GLOBAL;
                    case THIS_NODE -> Scope.THIS_NODE;
                    case NODE_BY_NODE -> Scope.NODE_BY_NODE;
                };
        return wanted.offeredBy(now.snapshot().traits()) ? wanted : usual;
    }
}
