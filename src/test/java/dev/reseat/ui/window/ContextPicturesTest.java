package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeKubectl;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.journal.Journal;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.OfferedSettings;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Two Kubernetes contexts with the same release, whose connections an earlier Reseat has named.
@Tag("pictures")
@Headless
class ContextPicturesTest {
    private static final String ADDRESS = "http://bao.secrets.svc:8200";
    private static final String PROD = "arn:aws:eks:eu-west-1:111122223333:cluster/payments-prod";
    private static final String TEST = "arn:aws:eks:eu-west-1:111122223333:cluster/payments-test";

    private static SavedConnection saved(String name, String context) {
        return SavedConnection.of(
                Map.of(
                        "name",
                        name,
                        "address",
                        ADDRESS,
                        "reachedThrough",
                        "kubernetes",
                        "kubernetesContext",
                        context,
                        "kubernetesNamespace",
                        "secrets",
                        "kubernetesPod",
                        "bao-0"));
    }

    private static Journal.Where at(String name, String context, String namespace) {
        return new Journal.Where(
                name,
                ADDRESS,
                new Namespace(namespace),
                new Tunnel.Kubernetes(context, "secrets", "bao-0"));
    }

    private static SampleWindow before() {
        SampleWindow window =
                SampleWindow.before(
                        FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                        OfferedSettings.NOTHING,
                        new FakeKubectl().withContexts(PROD, TEST));
        window.model.services().connections().add(saved("payments-test", TEST));
        return window;
    }

    private static SampleWindow connected() {
        FakePast past =
                new FakePast()
                        .run(
                                0,
                                at("bao.secrets.svc 2", PROD, ""),
                                "auth/corp/",
                                "verified",
                                "It runs v0.9.2.")
                        .run(
                                1,
                                at("payments-test", TEST, "team-a"),
                                "auth/corp/",
                                "verified",
                                "It runs v0.9.2.")
                        .run(
                                2,
                                at(TEST + "/secrets", TEST, ""),
                                "kv/",
                                "refused",
                                "The token may not reload.");
        return SampleWindow.through(
                past, saved("bao.secrets.svc 2", PROD), saved("bao.secrets.svc", TEST));
    }

    @Test
    void theContextCutsNoNamespaceInTheHeader() {
        Toolkit.run(() -> {
            SampleWindow window = connected();
            window.shown(1280, 800);
            window.laidOut();
            Node namespace = window.laidOut().lookup("#window-namespace");
            assertEquals(namespace.prefWidth(-1), namespace.getLayoutBounds().getWidth(), 1);
        });
    }

    @TestFactory
    Stream<DynamicTest> pictures() {
        Consumer<SampleWindow> kubernetes = w -> w.press("#connect-way-kubernetes");
        Consumer<SampleWindow> review = w -> w.review(SampleWindow.THREE);
        Consumer<SampleWindow> history = w -> w.go(Screen.RESULTS);
        String whole = PROD + " / secrets / bao";
        return Stream.of(
                picture(
                        "context-history",
                        ContextPicturesTest::connected,
                        history,
                        "payments-prod/secrets/bao"),
                small(
                        "context-history",
                        ContextPicturesTest::connected,
                        history,
                        "payments-test/secrets/bao"),
                picture(
                        "context-fields",
                        ContextPicturesTest::before,
                        kubernetes,
                        "Context · payments-prod"),
                small(
                        "context-fields",
                        ContextPicturesTest::before,
                        kubernetes,
                        "Context · payments-prod"),
                picture(
                        "context-header",
                        ContextPicturesTest::connected,
                        _ -> {},
                        "payments-prod / secrets"),
                small(
                        "context-header",
                        ContextPicturesTest::connected,
                        _ -> {},
                        "payments-prod / secrets"),
                picture("context-confirm", ContextPicturesTest::connected, review, whole),
                small("context-confirm", ContextPicturesTest::connected, review, whole));
    }
}
