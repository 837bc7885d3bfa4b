package dev.reseat.ui.window;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.session.Connection;
import dev.reseat.ui.refresh.LiveConnection;
import dev.reseat.ui.state.Selection;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Signs in to the same connection again after the token has ended. Screen, namespace, selection, plan and verdict stay.
final class SignInAgain {
    private final WindowModel model;
    private Supplier<Runnable> plan = () -> () -> {};
    private Optional<SignedIn> last = Optional.empty();
    private Optional<Work> interrupted = Optional.empty();

    /// The connection of the last sign-in. Another connection at the same address may be less protected.
    ///
    /// @param environment as saved, because Reseat may regard a tunnel as production later
    /// @param namespace the first one, because the user may enter others
    private record SignedIn(
            String name,
            Environment environment,
            NodeAddress address,
            Namespace namespace,
            ClusterIdentity cluster) {
        static SignedIn to(Connection made) {
            return new SignedIn(
                    made.name(),
                    made.environment(),
                    made.address(),
                    made.cluster().namespace(),
                    made.identity());
        }
    }

    /// The user's work at the time when the token ended.
    ///
    /// @param plan shows plan and verdict again
    record Work(
            NodeAddress address,
            Namespace namespace,
            Set<MountPath> selected,
            Screen screen,
            Runnable plan) {
        /// Returns to the namespace, and selects the same mounts for the same plan.
        void resume(LiveConnection session, Selection selection) {
            Namespace now = session.connectionProperty().get().orElseThrow().cluster().namespace();
            if (!now.equals(namespace)) {
                session.enter(namespace);
            }
            selection.set(selected);
            plan.run();
        }
    }

    SignInAgain(WindowModel model) {
        this.model = model;
    }

    /// Sets how plan and verdict are kept.
    ///
    /// @param kept reads them, and returns an action that shows them again
    void keepPlan(Supplier<Runnable> kept) {
        plan = kept;
    }

    void run() {
        Optional<Work> now =
                model.connectionProperty()
                        .get()
                        .map(ending ->
                                new Work(
                                        ending.address(),
                                        ending.cluster().namespace(),
                                        Set.copyOf(model.selection().mounts()),
                                        model.screenProperty().get(),
                                        plan.get()));
        model.disconnect();
        // The user may have stayed because of a reload.
        if (now.isPresent() && model.connectionProperty().get().isEmpty()) {
            interrupted = now;
            // After practicing, the form still has another server.
            String entered = model.connect().form().address().get();
            if (now.get().address().equals(NodeAddress.typed(entered))) {
                model.connect().signInAgain();
            }
        }
    }

    /// Returns what to go on with, if the user signed in to the same connection before. Forgets it in any case.
    Optional<Work> interrupted(Connection made) {
        Optional<SignedIn> before = last;
        last = Optional.of(SignedIn.to(made));
        Optional<Work> work = interrupted;
        interrupted = Optional.empty();
        return work.filter(_ -> last.equals(before));
    }
}
