package dev.reseat.cli;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.TlsCause;
import dev.reseat.vault.answer.VaultFailure;

/// Explains a failed sign-in with the variables and options of a command, instead of the fields of the window.
final class SignInAdvice {
    private static final String ALWAYS_CHECKS =
            " Reseat always checks certificates, and ignores VAULT_SKIP_VERIFY.";

    private SignInAdvice() {}

    /// @param saved true for a saved connection, which takes no certificates from the environment
    static String of(VaultFailure why, boolean saved) {
        NodeAddress address = why.tried().address();
        if (!address.shorter().isEmpty() && blamesPath(why)) {
            return "Vault or OpenBao doesn’t respond at the address %s. Reseat adds the path of the API itself, so use %s instead, unless a gateway needs this path."
                    .formatted(address, address.shorter().getFirst());
        }
        String advice =
                switch (why) {
                    case VaultFailure.Untrusted f ->
                            tls(f.cause(), f.cure(), saved) + ALWAYS_CHECKS;
                    case VaultFailure.TlsFailed f -> tls(f.cause(), f.cure(), saved);
                    case VaultFailure.NamespaceIgnored _ -> "Add: --namespace /";
                    default -> why.advice();
                };
        return (why.headline() + " " + advice).strip()
                + (why.words().isEmpty() ? "" : " Message: " + why.words());
    }

    /// Returns true if a server has refused the first request, which needs no token. A gateway can serve it below `/v1` too.
    private static boolean blamesPath(VaultFailure why) {
        return why.tried().path().endsWith("sys/seal-status") && why.mayBeThePath();
    }

    private static String tls(TlsCause cause, String usual, boolean saved) {
        if (saved && cause != TlsCause.OTHER) {
            return "A saved connection has its own certificates, and doesn’t use VAULT_CACERT. Edit it in the window. "
                    + usual;
        }
        return switch (cause) {
            case UNKNOWN_AUTHORITY, SELF_SIGNED ->
                    "Set VAULT_CACERT to the file of the CA that signed it, or of the certificate itself if it’s self-signed. If that is set, the server may leave out an intermediate certificate.";
            case OTHER_NAME ->
                    "Connect by a name that it covers, or set VAULT_TLS_SERVER_NAME to one.";
            case NEEDS_RENEWAL -> "Renew it on the server.";
            case CA_FILE -> "Set VAULT_CACERT to a PEM file with the CA’s certificate.";
            case CLIENT_CERTIFICATE ->
                    "Set VAULT_CLIENT_CERT and VAULT_CLIENT_KEY to the PEM files of a certificate that the server trusts.";
            case OTHER -> usual;
        };
    }
}
