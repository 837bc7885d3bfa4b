package dev.reseat.practice;

import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.Option;
import dev.reseat.practice.state.ServerBehaviour;
import dev.reseat.practice.state.Trait;

/// A server version that the practice cluster can simulate.
public enum SimulatedServer implements Option {
    OPENBAO_2_7_2(
            "openbao-2.7.2",
            "OpenBao 2.7.2",
            "Every node answers for itself, a global reload reaches all of them, and a"
                    + " failed reload leaves the mount dead until one succeeds."),

    VAULT_2_0(
            "vault-2.0",
            "Vault Community 2.0",
            "Standbys run no plugins, so a new active node starts every mount by itself. Pins can"
                    + " decide what mounts run."),

    VAULT_1_15(
            "vault-1.15",
            "Vault Community 1.15",
            "Standbys run no plugins and forward everything; a failed mount starts again at"
                    + " its next request."),

    /// Based on its documentation.
    VAULT_ENTERPRISE_1_19(
            "vault-enterprise-1.19",
            "Vault Enterprise 1.19 (from documents)",
            "Never recorded from a real server: performance standbys reload for themselves,"
                    + " and a global reload can be asked about by its id.");

    @SuppressWarnings("ImmutableEnumChecker") // a record of texts
    private final Words words;

    SimulatedServer(String id, String title, String sentence) {
        words = new Words(id, title, sentence);
    }

    public static SimulatedServer of(String id) {
        return Option.of(values(), id);
    }

    @Override
    public Words words() {
        return words;
    }

    public boolean hasNamespaces() {
        return behaviour().has(Trait.NAMESPACES);
    }

    public boolean includes(String plugin) {
        return Mount.isOutsideCatalog(plugin)
                || behaviour().builtins().stream().anyMatch(r -> r.id().name().equals(plugin));
    }

    ServerBehaviour behaviour() {
        return switch (this) {
            case OPENBAO_2_7_2 -> ServerBehaviour.OPENBAO_2_7_2;
            case VAULT_2_0 -> ServerBehaviour.VAULT_2_0;
            case VAULT_1_15 -> ServerBehaviour.VAULT_1_15;
            case VAULT_ENTERPRISE_1_19 -> ServerBehaviour.VAULT_ENTERPRISE_1_19;
        };
    }
}
