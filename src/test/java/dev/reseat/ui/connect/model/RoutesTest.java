package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeKubectl;
import dev.reseat.fakes.FakeServices;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedRoute;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.signin.OfferedSettings;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The Connect screen's ways through Kubernetes and SSH.
class RoutesTest {
    private static final String LOOPBACK = "http://127.0.0.1:8200";

    private final FakeKubectl kubectl = new FakeKubectl();
    private final ConnectScreen screen =
            new ConnectScreen(FakeServices.with(FakeServices.atOnce(), kubectl));

    private SavedConnection save(String through) {
        return screen.services()
                .connections()
                .add(
                        SavedConnection.of(
                                Map.of(
                                        "address",
                                        LOOPBACK,
                                        "environment",
                                        "staging",
                                        "reachedThrough",
                                        through,
                                        "kubernetesContext",
                                        "us",
                                        "kubernetesNamespace",
                                        "secrets",
                                        "kubernetesPod",
                                        "bao-1",
                                        "sshBastion",
                                        "jump")));
    }

    private static String line(ConnectModel model) {
        return model.preview().property().get().brief().sentence();
    }

    private static void signIn(ConnectModel model) {
        model.form().secret().set("s.token");
        model.signIn();
    }

    @Test
    void oneClickFindsContextNamespaceAndPodAndSigningInSavesThem() {
        ConnectModel model = screen.model();

        model.reachThrough(SavedRoute.KUBERNETES);

        assertEquals("bao · 3 of 3 pods running", line(model));
        signIn(model);
        assertEquals(
                Optional.of(new Tunnel.Kubernetes("eu", "secrets", "bao-0")),
                screen.saved().route().tunnel());
        assertEquals("http://bao.secrets.svc:8200", screen.saved().address());
        assertEquals(Environment.PRODUCTION, screen.saved().environment());
        assertFalse(kubectl.asked().contains("pod bao-0"), "the list has told the address");
        assertFalse(model.saved().changedProperty().get());
    }

    private String signInAt(String context, String pod) {
        ConnectModel model = screen.model();
        model.saved().create();
        model.reachThrough(SavedRoute.KUBERNETES);
        model.form().route().context().set(context);
        model.form().route().pod().set(pod);
        signIn(model);
        return screen.made().getLast().name();
    }

    @Test
    void newConnectionsAreNamedAfterWhatTellsThemApart() {
        String prod = "arn:aws:eks:eu-west-1:111122223333:cluster/payments-prod";
        String test = "arn:aws:eks:eu-west-1:111122223333:cluster/payments-test";
        kubectl.withContexts(prod, test).withSets("bao", "transit");

        assertEquals("payments-prod", signInAt(prod, "bao-0"));
        assertEquals("payments-test", signInAt(test, "bao-0"));
        assertEquals("payments-prod/transit", signInAt(prod, "transit-0"));
        assertEquals("payments-prod", signInAt(prod, "bao-0"));
    }

    @Test
    void aSavedConnectionKeepsTheNameOfItsAddress() {
        save("kubernetes");

        signIn(screen.model());

        assertEquals("127.0.0.1", screen.made().getFirst().name());
    }

    @Test
    void anotherContextInASavedConnectionDoesNotRunUnderItsName() {
        SavedConnection saved = save("kubernetes");
        ConnectModel model = screen.model();

        model.form().route().context().set("eu");
        signIn(model);

        assertEquals("eu", screen.made().getFirst().name());
        assertEquals(saved, screen.saved());
    }

    @Test
    void amongSeveralClustersNoneIsGuessed() {
        kubectl.withSets("platform-transit", "platform-vault");
        ConnectModel model = screen.model();

        model.reachThrough(SavedRoute.KUBERNETES);

        assertEquals(
                "This namespace has several clusters: platform-transit, platform-vault. Select a pod of the one you want.",
                line(model));
        signIn(model);
        assertEquals(List.of(), screen.server().tokens());
    }

    @Test
    void withoutTheRightToListNamespaceAndPodAreTyped() {
        kubectl.failing(TunnelFailure.Kind.FORBIDDEN, "You may not list.", "");
        ConnectModel model = screen.model();

        model.reachThrough(SavedRoute.KUBERNETES);
        assertEquals("Reseat couldn’t find Vault or OpenBao. Enter its namespace.", line(model));
        model.form().route().namespace().set("secrets");
        model.pods().namespaceChanged();
        assertEquals("You may not list. Enter the name of one pod.", line(model));
        model.form().route().pod().set("bao-2");
        model.form().environment().set(Environment.STAGING);
        signIn(model);

        assertEquals("http://bao.secrets.svc:8200", screen.saved().address());
        assertEquals(Environment.STAGING, screen.made().getFirst().environment());
    }

    @Test
    void anExpiredLoginIsOneSentenceAndIsNotTriedForEachNamespace() {
        kubectl.failing(TunnelFailure.Kind.LOGIN, "Log in again.", "");
        ConnectModel model = screen.model();

        model.reachThrough(SavedRoute.KUBERNETES);

        assertEquals("Log in again.", line(model));
        assertEquals(List.of("contexts", "namespaces of eu"), kubectl.asked());
    }

    @ParameterizedTest
    @CsvSource({"kubernetes", "ssh"})
    void neitherTheStartNorALinkOpensATunnel(String through) {
        SavedConnection saved = save(through);

        ConnectModel model = screen.model();
        model.previewServer();
        model.select(saved);

        assertEquals(saved, model.form().typed());
        assertEquals(List.of(), kubectl.asked());
        assertEquals(List.of(), screen.server().greeted());
    }

    @ParameterizedTest
    @CsvSource({"kubernetes", "ssh"})
    void aSavedConnectionSignsInThroughItsTunnel(String through) {
        SavedConnection saved = save(through);

        assertEquals(
                saved.route().tunnel().orElseThrow(),
                screen.model().form().server().route().tunnel());
    }

    @Test
    void anotherContextIsProductionAndDoesNotReplaceTheSavedOne() {
        ConnectModel model = screen.model();
        model.reachThrough(SavedRoute.KUBERNETES);
        model.form().environment().set(Environment.STAGING);
        signIn(model);

        model.form().route().context().set("us");
        model.pods().contextChanged();
        signIn(model);

        assertTrue(screen.made().getLast().production());
        assertEquals("eu", screen.saved().route().context());
    }

    @Test
    void aLoopbackAddressBehindABastionIsProductionAndGetsNoTokenOfTheEnvironment() {
        OfferedSettings offer =
                new OfferedSettings(
                        new Sourced<>(LOOPBACK, "BAO_ADDR"),
                        new Sourced<>(new Token("s.dev"), "BAO_TOKEN"),
                        null);
        save(SavedRoute.SSH);
        ConnectModel model = screen.model(screen.server(), offer);
        assertEquals(Optional.empty(), model.saved().selectedProperty().get());

        model.reachThrough(SavedRoute.SSH);
        model.form().route().bastion().set("other");
        model.signIn();

        assertEquals(Environment.PRODUCTION, model.form().environment().get());
        assertEquals("Token is missing.", ConnectScreen.problem(model));
    }

    @Test
    void aSavedForwardKeepsItsPlaceWhenItGetsARouteToTheSameCluster() {
        SavedConnection forward =
                screen.services()
                        .connections()
                        .add(
                                SavedConnection.of(
                                        Map.of(
                                                "name",
                                                "eu",
                                                "address",
                                                LOOPBACK,
                                                "knownClusterId",
                                                "7f3a")));
        ConnectModel model = screen.model();
        model.reachThrough(SavedRoute.KUBERNETES);

        model.saved()
                .remember(
                        Optional.of(forward),
                        model.form().typed().knowing(new ClusterIdentity("other", "eu/secrets")));
        assertEquals(forward, screen.saved());

        model.saved()
                .remember(
                        Optional.of(forward),
                        model.form().typed().knowing(new ClusterIdentity("7f3a", "eu/secrets")));
        assertEquals("eu/secrets", screen.saved().route().place());
    }

    @Test
    void theTypedAddressIsBackAfterALookAtKubernetes() {
        ConnectModel model = screen.model();
        model.form().address().set(LOOPBACK);

        model.reachThrough(SavedRoute.KUBERNETES);
        model.reachThrough("");

        assertEquals(LOOPBACK, model.form().address().get());
        assertTrue(model.form().typed().route().direct());
    }
}
