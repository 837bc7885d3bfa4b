package dev.reseat.client.nodes;

import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Identifies a server by what it shows without a token. Vault 2.x and OpenBao 2.x have the same version numbers, so other
/// properties decide.
public final class ServerFacts {
    private ServerFacts() {}

    public static Product product(JsonNode seal, JsonNode health) {
        ServerVersion version = version(seal);
        if (version.text().contains("+ent")) {
            return Product.VAULT_ENTERPRISE;
        }
        // Vault from 1.16 has this field, OpenBao never.
        if (health.has("enterprise")) {
            return health.path("enterprise").asBoolean(false)
                    ? Product.VAULT_ENTERPRISE
                    : Product.VAULT_COMMUNITY;
        }
        if (health.has("license")) {
            return Product.VAULT_ENTERPRISE;
        }
        // OpenBao from 2.6 has this field (recorded as "seal-status-active").
        if (seal.has("commit_date")
                || seal.path("version").asString("").equals(ServerVersion.UNNUMBERED)) {
            return Product.OPENBAO;
        }
        if (version.hidden()) {
            // Only Enterprise listeners can hide it.
            return Product.VAULT_ENTERPRISE;
        }
        return version.atLeast(2, 0, 0) ? Product.OPENBAO : Product.VAULT_COMMUNITY;
    }

    /// Decides the product from a builtin's version such as `v2.7.2+builtin.bao`. This is the most reliable evidence.
    ///
    /// @param before the product assumed so far; decides the edition, which a builtin doesn't show
    public static Optional<Product> byBuiltin(String version, Product before) {
        if (version.endsWith("+builtin.bao")) {
            return Optional.of(Product.OPENBAO);
        }
        if (version.endsWith("+builtin.vault")) {
            return Optional.of(before == Product.OPENBAO ? Product.VAULT_COMMUNITY : before);
        }
        return Optional.empty();
    }

    public static ServerVersion version(JsonNode sealOrHealth) {
        return ServerVersion.of(sealOrHealth.path("version").asString(""));
    }

    /// Returns true if the seal status names a storage other than raft.
    public static boolean withoutRaft(JsonNode seal) {
        String storage = seal.path("storage_type").asString("");
        return !storage.isEmpty() && !storage.equals("raft");
    }

    public static SealStatus seal(JsonNode sealOrHealth) {
        if (!sealOrHealth.path("initialized").asBoolean(true)) {
            return SealStatus.NOT_INITIALISED;
        }
        if (sealOrHealth.path("removed_from_cluster").asBoolean(false)) {
            return SealStatus.REMOVED;
        }
        if (!sealOrHealth.has("sealed")) {
            return SealStatus.UNKNOWN;
        }
        return sealOrHealth.path("sealed").asBoolean(false)
                ? SealStatus.SEALED
                : SealStatus.UNSEALED;
    }

    public static NodeRole role(JsonNode health) {
        if (!health.has("standby") || seal(health) != SealStatus.UNSEALED) {
            return NodeRole.UNKNOWN;
        }
        if (health.path("performance_standby").asBoolean(false)) {
            return NodeRole.PERFORMANCE_STANDBY;
        }
        return health.path("standby").asBoolean(false) ? NodeRole.STANDBY : NodeRole.ACTIVE;
    }
}
