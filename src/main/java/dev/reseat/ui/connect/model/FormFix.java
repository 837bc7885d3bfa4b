package dev.reseat.ui.connect.model;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerCertificate;
import java.nio.file.Path;
import java.util.function.Consumer;

/// A change of the form that solves a problem.
///
/// @param trusts true if the user vouches for a server with it, so that Reseat doesn't recommend it
public record FormFix(String label, boolean trusts, Consumer<Form> change) {
    /// Stands for [#authority] until the user has selected the file.
    public static final FormFix SELECT_AUTHORITY =
            new FormFix(Messages.text("connect.ca.select"), false, _ -> {});

    /// Trusts the CA certificates in a file from now on.
    public static FormFix authority(Path file) {
        return new FormFix(
                SELECT_AUTHORITY.label(), false, form -> TlsForm.select(form.tls().ca(), file));
    }

    /// Expects the cluster that has answered from now on.
    static FormFix accept(SavedConnection accepted) {
        return new FormFix(
                Messages.text("connect.other.accept"), true, form -> form.accept(accepted));
    }

    /// Connects to another address of the same server.
    static FormFix use(NodeAddress address) {
        return new FormFix(
                Messages.text("connect.instead", address), false, form -> form.moveTo(address));
    }

    /// Trusts exactly this certificate from now on.
    static FormFix trust(ServerCertificate shown) {
        return new FormFix(
                Messages.text("connect.trust"),
                true,
                form -> form.tls().pinned().set(shown.fingerprint()));
    }

    /// Signs in in another namespace than the one to work in.
    ///
    /// @param at the namespace to work in, or the root, where most clusters have their auth methods
    static FormFix signIn(Namespace at, Namespace work) {
        return new FormFix(
                at.equals(work)
                        ? Messages.text("connect.signInThere", work.label())
                        : Messages.text("connect.signInAtRoot", work.label()),
                false,
                form -> form.extras().signInNamespace().set(at.equals(work) ? "" : "/"));
    }
}
