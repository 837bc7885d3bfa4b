package dev.reseat.vault.traits;

import dev.reseat.vault.traits.ServerTraits.AfterFailure;
import dev.reseat.vault.traits.ServerTraits.ByName;
import dev.reseat.vault.traits.ServerTraits.GlobalScope;
import dev.reseat.vault.traits.ServerTraits.Hazards;
import dev.reseat.vault.traits.ServerTraits.Standbys;

/// The table of server behavior: for each product, one line per trait with the version that changed it. Add a recording for
/// each new server version, and name it below.
public final class TraitsTable {
    /// The first versions that nobody has checked.
    private static final ServerVersion BAO_END = ServerVersion.of("2.8.0");

    private static final ServerVersion VAULT_END = ServerVersion.of("2.3.0");

    private TraitsTable() {}

    /// Finds the traits of a server. A hidden version, or one newer than the table, gets the newest behavior and is marked as
    /// unknown. That expects the most of standbys and the worst of failures. A hidden version also keeps what newer ones have mended.
    public static ServerTraits of(Product product, ServerVersion version) {
        ServerVersion end = product == Product.OPENBAO ? BAO_END : VAULT_END;
        boolean known = !version.hidden() && version.compareTo(end) < 0;
        ServerVersion like = version.hidden() ? end : version;
        return switch (product) {
            case OPENBAO -> bao(version, known, like);
            case VAULT_COMMUNITY, VAULT_ENTERPRISE -> vault(product, version, known, like);
        };
    }

    /// From the source code; observed with Vault 1.1.3.
    static boolean hasVersions(Product product, ServerVersion version) {
        return product == Product.OPENBAO || version.hidden() || version.atLeast(1, 12, 0);
    }

    /// Observed with OpenBao 2.6.2 and 2.7.2.
    static boolean declaresPlugins(Product product, ServerVersion version) {
        return product == Product.OPENBAO && (version.hidden() || version.atLeast(2, 5, 0));
    }

    /// Observed with OpenBao 2.7.2, where a failed reload keeps the old sha256. Vault does that too from 1.19, and by its documents,
    /// Enterprise registers official plugins without one.
    static boolean sumsOptional(Product product, ServerVersion version) {
        return switch (product) {
            case OPENBAO -> version.hidden() || version.atLeast(2, 7, 0);
            case VAULT_ENTERPRISE -> version.hidden() || version.atLeast(1, 19, 0);
            case VAULT_COMMUNITY -> false;
        };
    }

    /// Observed with Vault 2.0.1 and 2.2.3. The release that changed it is from the changelog.
    static boolean authTuneNeedsSudo(Product product, ServerVersion version) {
        return product != Product.OPENBAO && version.atLeast(2, 2, 0);
    }

    /// Observed with OpenBao 2.6.2, 2.6.6 and 2.7. The release that changed it is from the source code.
    static boolean tellsMissingFile(Product product, ServerVersion version) {
        return product == Product.OPENBAO && (version.hidden() || version.atLeast(2, 6, 3));
    }

    /// Observed with OpenBao 2.7.2.
    static boolean takesLatest(Product product, ServerVersion version) {
        return product == Product.OPENBAO && (version.hidden() || version.atLeast(2, 7, 0));
    }

    /// Observed with OpenBao 2.6.2 and 2.7.2. A hidden version gets the block that all versions accept.
    static boolean takesFullImages(Product product, ServerVersion version) {
        return product == Product.OPENBAO && !version.hidden() && version.atLeast(2, 7, 0);
    }

    /// OpenBao takes images only in its configuration.
    static boolean registersImages(Product product, ServerVersion version) {
        return product != Product.OPENBAO && (version.hidden() || version.atLeast(1, 15, 0));
    }

    /// Community 1.15.4, 1.19.0, 1.21.4, 2.0.1 and 2.2.3 are recorded. The rest is from source code and documents, because
    /// Enterprise was never run.
    ///
    /// @param like the version whose behavior is expected
    private static ServerTraits vault(
            Product product, ServerVersion version, boolean known, ServerVersion like) {
        boolean enterprise = product == Product.VAULT_ENTERPRISE;
        ByName stops = like.atLeast(1, 16, 0) ? ByName.STOPS_WARNS : ByName.STOPS_SILENT;
        // Some of Enterprise's older lines have that mend too. A wrong green would be worse than a
        // needless step-down.
        boolean revivedCannotSave = !version.atLeast(2, 2, 2);
        return new ServerTraits(
                product,
                version,
                known,
                enterprise ? GlobalScope.DISPATCHED : GlobalScope.ANSWERED_WITHOUT_DOING,
                enterprise ? Standbys.SHOW_REPLICATED_STATE : Standbys.RUN_NO_PLUGINS,
                /* standbyLearnsTune= */ enterprise,
                AfterFailure.HEALS,
                like.atLeast(2, 2, 0) ? ByName.CONTINUES_WARNS : stops,
                /* pins= */ like.atLeast(1, 16, 0),
                /* namespaces= */ enterprise,
                /* authByPath= */ like.atLeast(1, 11, 0),
                /* jsonStrings= */ 0,
                new Hazards(false, revivedCannotSave, false));
    }

    /// Recorded with 2.4.4, 2.5.5, 2.6.1, 2.7.2 and 2.7.4. Observed without a recording: 2.0.3, 2.2.2, 2.6.6, 2.7.0 and 2.7.1. The rest
    /// is from the source code.
    ///
    /// @param like the version whose behavior is expected
    private static ServerTraits bao(ServerVersion version, boolean known, ServerVersion like) {
        boolean from25 = like.atLeast(2, 5, 0);
        boolean from27 = like.atLeast(2, 7, 0);
        boolean from272 = like.atLeast(2, 7, 2);
        return new ServerTraits(
                Product.OPENBAO,
                version,
                known,
                from272 ? GlobalScope.EVERY_NODE : GlobalScope.IGNORED,
                from25 ? Standbys.ANSWER_FOR_THEMSELVES : Standbys.RUN_NO_PLUGINS,
                // Older standbys never do (recorded as "upgrade-3-tuned-mount-standby").
                /* standbyLearnsTune= */ like.atLeast(2, 6, 3),
                from272 ? AfterFailure.STAYS_DEAD : AfterFailure.HEALS,
                like.atLeast(2, 6, 0) ? ByName.STOPS_STRICT : ByName.STOPS_SILENT,
                /* pins= */ false,
                /* namespaces= */ like.atLeast(2, 3, 0),
                /* authByPath= */ true,
                /* jsonStrings= */ like.atLeast(2, 4, 0) ? 1000 : 0,
                new Hazards(from27, !from27, from25 && !from272));
    }
}
