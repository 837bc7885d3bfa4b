package dev.reseat.truth;

import dev.reseat.session.Scope;
import dev.reseat.vault.snapshot.ClusterSnapshot;

/// The scope that the administrator of a scenario asks for.
enum Reach {
    /// None, so that Reseat chooses.
    DEFAULT,
    GLOBAL,
    THIS_NODE,
    NODE_BY_NODE;

    /// Chooses as the window does, which offers a scope only where the server has it.
    Scope scope(ClusterSnapshot snapshot) {
        Scope usual = Scope.usual(snapshot.traits());
        Scope wanted =
                switch (this) {
                    case DEFAULT -> usual;
                    case GLOBAL -> Scope.GLOBAL;
                    case THIS_NODE -> Scope.THIS_NODE;
                    case NODE_BY_NODE -> Scope.NODE_BY_NODE;
                };
        return wanted.offeredBy(snapshot.traits()) ? wanted : usual;
    }
}
