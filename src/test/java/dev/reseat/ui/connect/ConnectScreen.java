package dev.reseat.ui.connect;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePractice;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.Problem;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.SignIn;
import java.util.ArrayList;
import java.util.List;

/// The Connect screen without a window. Everything happens at once, and the server lets everybody in.
public record ConnectScreen(
        UiServices services, FakePractice practice, FakeSignIn server, List<Connection> made) {
    public ConnectScreen() {
        this(FakeServices.atOnce());
    }

    public ConnectScreen(UiServices services) {
        this(
                services,
                new FakePractice(),
                FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                new ArrayList<>());
    }

    public ConnectModel model() {
        return model(server);
    }

    public ConnectModel model(SignIn signIn) {
        return model(signIn, OfferedSettings.NOTHING);
    }

    public ConnectModel model(SignIn signIn, OfferedSettings offer) {
        return new ConnectModel(signIn, offer, practice, services, made::add);
    }

    /// The connection that was saved first.
    public SavedConnection saved() {
        return services.connections().all().getFirst();
    }

    public static void signIn(ConnectModel model, String address, String secret) {
        model.form().address().set(address);
        model.form().secret().set(secret);
        model.signIn();
    }

    public static String problem(ConnectModel model) {
        return model.problemProperty().get().map(Problem::what).orElse("");
    }
}
