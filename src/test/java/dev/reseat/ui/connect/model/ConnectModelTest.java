package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.ui.connect.model.ConnectModel.NextStep;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.SignInQuestion;
import dev.reseat.vault.snapshot.Assessment;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ConnectModelTest {
    private static final OfferedSettings OFFER =
            new OfferedSettings(
                    new Sourced<>("https://bao.eu.example.com:8200", "BAO_ADDR"),
                    new Sourced<>(new Token("s.offered"), "~/.vault-token"),
                    new Sourced<>("team-payments", "BAO_NAMESPACE"),
                    null,
                    null,
                    null,
                    null,
                    null,
                    new Sourced<>("phone:123456", "BAO_MFA"),
                    null);

    private final ConnectScreen screen = new ConnectScreen();
    private final FakeSignIn working = screen.server();
    private final List<Connection> made = screen.made();

    /// Background tasks that haven't run yet.
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private ConnectModel later(OfferedSettings offer) {
        Threads threads = new Threads(Runnable::run, waiting::add);
        UiServices services = FakeServices.of(threads, Clock.systemUTC());
        return new ConnectScreen(services, screen.practice(), working, made).model(working, offer);
    }

    @Test
    void theOfferFillsTheFormAndItsTokenSignsInAtItsAddress() {
        ConnectModel model = screen.model(working, OFFER);
        model.signIn();
        assertEquals(List.of("s.offered"), working.tokens());
        assertEquals("bao.eu.example.com", made.getFirst().name());
        assertEquals(Environment.PRODUCTION, made.getFirst().environment());
    }

    @Test
    void nothingIsPlannedForACopyThatCannotBeOpened() {
        List<String> planned = new ArrayList<>();
        PracticeStart copy =
                new PracticeStart(
                        "prod",
                        screen.practice().copy(Assessment.of(SampleCluster.full())),
                        Map.of(),
                        Optional.empty());
        screen.model(FakeSignIn.failing(refused()), OFFER)
                .startCopy(copy, () -> planned.add("failed"));
        screen.model(working, OFFER).startCopy(copy, () -> planned.add("opened"));
        assertEquals(List.of("opened"), planned);
    }

    @Test
    void eachServerHasANameOfItsOwn() {
        ConnectModel model = screen.model();
        for (String services :
                List.of("bao.example.com:8200", "bao.example.com:8300", "vault_prod")) {
            model.saved().create();
            ConnectScreen.signIn(model, "https://" + services, "s.token");
        }
        assertEquals(
                List.of("bao.example.com", "bao.example.com 2", "vault_prod"),
                made.stream().map(Connection::name).toList());
    }

    @Test
    void whoLooksAtAnotherConnectionMeanwhileIsStillSignedInToTheFirst() {
        ConnectModel model = later(OfferedSettings.NOTHING);
        SavedConnection other =
                model.services()
                        .connections()
                        .add(SavedConnection.of(Map.of("name", "b", "address", "https://b:8200")));
        ConnectScreen.signIn(model, "https://a:8200", "s.token");
        model.select(other);
        waiting.forEach(Runnable::run);
        assertEquals("a", made.getFirst().name());
        assertEquals(
                List.of("b", "a"),
                model.services().connections().all().stream().map(SavedConnection::name).toList());
        assertEquals(Optional.of(other), model.saved().selectedProperty().get());
    }

    @Test
    void aTokenThatTheCliGotMeanwhileIsUsedWithoutARestart() {
        ConnectModel model = screen.model(working, OFFER);
        model.offer(
                new OfferedSettings(
                        OFFER.address(),
                        new Sourced<>(new Token("s.renewed"), "~/.vault-token"),
                        null));
        model.signIn();
        assertEquals(List.of("s.renewed"), working.tokens());
        assertEquals("team-payments", model.form().namespace().get());
    }

    @Test
    void anOfferedTokenIsNeverSentToAnotherAddress() {
        ConnectModel model = screen.model(working, OFFER);
        model.form().address().set("https://evil.example.com:8200");
        model.signIn();
        assertEquals(List.of(), working.tokens());
        assertEquals("Token is missing.", ConnectScreen.problem(model));
    }

    @Test
    void anOfferedTokenFollowsItsServerToHttpsIfTheUserAgrees() {
        OfferedSettings plain =
                new OfferedSettings(
                        new Sourced<>("http://bao.example.com:8200", "BAO_ADDR"),
                        new Sourced<>(new Token("s.offered"), "BAO_TOKEN"),
                        null);
        ConnectModel model = screen.model(working, plain);
        model.form().moveTo(new NodeAddress("https://bao.example.com:8443"));
        assertEquals("https://bao.example.com:8443", model.form().address().get());
        assertEquals("s.offered", model.form().login().secret());

        model.form().moveTo(new NodeAddress("https://other.example.com"));
        assertEquals("", model.form().login().secret());
    }

    @Test
    void anAgentFromTheEnvironmentNeedsNoToken() {
        OfferedSettings agent =
                new OfferedSettings(
                        new Sourced<>("http://127.0.0.1:8100", "VAULT_AGENT_ADDR"), null, null);
        Form form = screen.model(working, agent).form();
        assertEquals(AuthMethod.AGENT, form.method().get());
        assertEquals(Optional.empty(), form.missing());
    }

    @Test
    void anOfferedSecondFactorIsNeverSentToAnotherAddress() {
        ConnectModel model = screen.model(working, OFFER);
        for (String services : List.of("bao.eu.example.com", "evil.example.com")) {
            model.form().address().set("https://" + services + ":8200");
            model.form().method().set(AuthMethod.USERPASS);
            model.form().user().set("alex");
            model.form().secret().set("pw");
            model.asked().property().subscribe(q -> q.ifPresent(a -> a.answer().cancel(false)));
            model.signIn();
        }
        assertEquals(
                List.of("phone:123456", ""), working.logins().stream().map(Login::factor).toList());
    }

    @Test
    void aTypedTokenGoesBeforeTheOfferedOneAndIsForgottenAfterwards() {
        ConnectModel model = screen.model(working, OFFER);
        model.form().secret().set("s.typed");
        model.signIn();
        assertEquals(List.of("s.typed"), working.tokens());
        assertEquals("", model.form().secret().get());
    }

    @Test
    void aFailureIsASentenceWithWhatWasTriedAndWhatToDo() {
        FailedRequest tried = new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/health");
        ConnectModel model =
                screen.model(
                        FakeSignIn.failing(
                                new VaultFailure.Unreachable(tried, "Connection refused")),
                        OFFER);
        model.signIn();
        Problem problem = model.problemProperty().get().orElseThrow();
        assertEquals("No server answers at https://bao.eu.example.com:8200.", problem.what());
        assertEquals("GET https://bao.eu.example.com:8200/v1/sys/health", problem.tried());
        assertEquals(
                "Check the address and port, and whether a VPN or proxy is needed.",
                problem.advice());
        assertEquals("Connection refused", problem.words());
        assertFalse(model.busyProperty().get());
        model.previewServer();
        assertEquals(problem.what(), model.preview().property().get().brief().sentence());
        assertEquals(List.of(), made);
    }

    @Test
    void anAddressThatCannotBeOneIsSaidBeforeAnythingIsSent() {
        ConnectModel model = screen.model();
        model.form().address().set("vault.example.com");
        model.previewServer();
        String said = model.preview().property().get().brief().sentence();
        assertTrue(said.startsWith("Begin the address with https://"), said);
        assertEquals(List.of(), working.greeted());
    }

    @Test
    void theServerIsLookedAtInTheTypedNamespace() {
        ConnectModel model = screen.model(working, OFFER);
        model.previewServer();
        assertTrue(model.preview().property().get().facts().isPresent());
        assertEquals(new Namespace("team-payments"), working.greeted().getFirst().namespace());
    }

    @Test
    void anAnswerAboutAnAddressThatIsNoLongerTypedIsDropped() {
        ConnectModel model = later(OFFER);
        model.previewServer();
        model.form().address().set("https://other.example.com:8200");
        waiting.remove().run();
        assertEquals(ServerDescription.hint(""), model.preview().property().get());
    }

    @Test
    void aSecondPressWhileBusyDoesNothing() {
        ConnectModel model = later(OFFER);
        model.signIn();
        model.signIn();
        model.startPractice("openbao-2.7.2", "none");
        assertTrue(model.busyProperty().get());
        assertEquals(1, waiting.size());
    }

    @Test
    void practisingSignsInToThePracticeClusterUnderItsName() {
        ConnectModel model = screen.model();
        model.startPractice("openbao-2.7.2", "none");
        assertTrue(screen.practice().running());
        assertEquals(Environment.PRACTICE, made.getFirst().environment());
        assertEquals("Practice cluster", made.getFirst().name());
    }

    @Test
    void oneStepIsRecommended() {
        ConnectModel model = screen.model(FakeSignIn.failing(refused()));
        assertEquals(NextStep.PRACTICE, model.nextStepProperty().getValue());
        model.form().address().set("https://bao.example.com");
        assertEquals(NextStep.SIGN_IN, model.nextStepProperty().getValue());
        model.signIn();
        assertEquals(NextStep.SIGN_IN, model.nextStepProperty().getValue());
        var _ = model.asked().apply(new SignInQuestion.Passcode("totp"));
        assertEquals(NextStep.CARD, model.nextStepProperty().getValue());
    }

    @Test
    void whatSolvesTheProblemIsRecommendedUntilTheAddressChanges() {
        ConnectModel model =
                screen.model(
                        FakeSignIn.failing(
                                new VaultFailure.Elsewhere(
                                        Example.tried(), "it moved", SampleCluster.ADDRESS)));
        ConnectScreen.signIn(model, "https://bao.example.com", "s.token");
        assertEquals(NextStep.CARD, model.nextStepProperty().getValue());
        model.form().address().set("https://other.example.com");
        assertEquals(NextStep.SIGN_IN, model.nextStepProperty().getValue());
    }

    private static VaultFailure refused() {
        return Example.refused();
    }
}
