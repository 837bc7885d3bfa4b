package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandShell;
import dev.reseat.fakes.FakeKeychain;
import dev.reseat.reload.Verdict;
import dev.reseat.screen.Eyes;
import dev.reseat.screen.Shown;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.Bastion;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.PluginInfo;
import dev.reseat.servers.PodCluster;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.UserPrograms;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.snapshot.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/// From an empty Connect screen to *verified* on three real nodes with TLS, through the real kubectl and the real ssh.
@RealServer
@RealPlugins
@ResourceLock("windows") // another window would get its clicks and keys
class TunnelJourneyRealTest {
    private static final int MOST_CLICKS = 8;

    @TempDir Path folder;

    @Test
    void throughKubernetesNothingIsTypedButTheToken() {
        try (PodCluster pods = PodCluster.start("journey-pods", BaoBinary.standard());
                Person person = new Person("journey-kubernetes", pods.api().user(), pods.raft())) {
            person.click("#connect-way-kubernetes");
            until(() ->
                    person.app
                            .model()
                            .connect()
                            .form()
                            .address()
                            .get()
                            .equals(pods.address().value()));
            person.click("#connect-environment-staging");
            person.enter(pods.raft().rootToken());
            person.click("#connect-trust");
            person.send("#reload-confirm-kubernetes");
            person.seeVerified();
        }
    }

    @Test
    void ofTwoClustersInOneReleaseOnlyTheNamedOneGetsTheToken() throws Exception {
        try (PodCluster pods = PodCluster.start("journey-release", BaoBinary.standard());
                DevServer transit = DevServer.start("journey-transit")) {
            transit.install(LabPlugins.engine("v1.0.0"));
            transit.setUp().mount("payments", LabPlugins.engine("v1.0.0"));
            // It would take the login.
            transit.api().post("auth/token/create", Map.of("id", "same-token")).ok();
            pods.raft().api().post("auth/token/create", Map.of("id", "same-token")).ok();
            pods.api()
                    .put("transit-0", Product.OPENBAO, "http", transit.node().address().getPort());
            PluginInfo untouched = transit.setUp().info("payments");
            long audited = transit.node().audit().size();

            try (Person person = new Person("journey-release", pods.api().user(), pods.raft())) {
                person.click("#connect-way-kubernetes");
                person.select("#connect-kubernetes-pod", "vault-1");
                person.click("#connect-environment-staging");
                person.enter("same-token");
                person.click("#connect-trust");
                person.send("#reload-confirm-kubernetes");
                person.seeVerified();
            }
            reloadByCommandAtAPodThatIsGone(pods);

            assertEquals(audited, transit.node().audit().size());
            assertEquals(untouched, transit.setUp().info("payments"));
        }
    }

    private void reloadByCommandAtAPodThatIsGone(PodCluster pods)
            throws IOException, InterruptedException {
        Path home = Files.createDirectories(folder.resolve("shell"));
        CommandShell shell = new CommandShell(home, "", "");
        shell.environment.put("RESEAT_SECRET", "same-token");
        shell.environment.put("VAULT_CACERT", NodeCertificate.authority().toString());
        Path own = pods.api().user().home();
        shell.install(
                "kubectl",
                "env HOME='%s' sh -c 'test -z \"$RESEAT_SECRET\" && exec \"$0\" \"$@\"' '%s'"
                        .formatted(own, own.resolve("bin/kubectl")));

        shell.run(
                "reseat reload --kube-pod vault-3 --mount payments --to v1.0.0 --yes --confirm staging/vault");

        String history = shell.run("reseat history; reseat history --json");
        assertTrue(
                history.contains("staging/vault/vault ") && history.contains("\"pod\""), history);

        for (ServerNode node : pods.raft().nodes()) {
            assertEquals(
                    "v1.0.0", new ServerSetUp(pods.raft().api(node)).info("payments").version());
        }
    }

    @Test
    void throughSshBastionAndAddressAreTypedToo() {
        try (Bastion bastion = Bastion.start("journey-bastion");
                RaftCluster raft = Bastion.cluster("journey-machines", BaoBinary.standard());
                Person person = new Person("journey-ssh", bastion.user(), raft)) {
            person.click("#connect-way-ssh");
            person.paste("bastion");
            person.robot.type(KeyCode.TAB);
            person.paste(raft.node(1).announced().toString());
            person.click("#connect-environment-staging");
            person.enter(raft.rootToken());
            person.click("#connect-trust");
            person.click("#window-addresses-use");
            // The reload's own ssh has to ask, while the window is connected.
            bastion.useKeyWith("open sesame");
            person.send("#reload-confirm-bastion");
            until(() -> Shown.look("#ssh-answer").orElseThrow().isFocused());
            person.enter("open sesame");
            person.seeVerified();
        }
    }

    /// Uses the whole program with mouse and keyboard, and counts the clicks.
    private final class Person implements AutoCloseable {
        private final String name;
        private final ProgramWindow program;
        private final UserPrograms programs;
        private final RaftCluster raft;
        private final App app;
        private final Window window;
        private final QuickRobot robot;
        private int clicks;

        /// @param name of the picture of the last screen
        Person(String name, UserPrograms programs, RaftCluster raft) {
            this.name = name;
            this.programs = programs;
            this.raft = raft;
            raft.install(LabPlugins.engine("v1.0.0"), LabPlugins.engine("v1.1.0"));
            raft.mount("payments", LabPlugins.engine("v1.0.0"));
            raft.setUp().tune("payments", "v1.1.0");
            Toolkit.start();
            robot = new QuickRobot();
            program = ProgramWindow.show(folder, new FakeKeychain(), programs.tunnels());
            app = program.app();
            window = program.window();
        }

        void click(String selector) {
            if (clicks == 0) {
                until(window.stage()::isFocused);
            }
            Eyes.until(selector, () -> Shown.look(selector).isPresent());
            robot.clickOn(selector);
            clicks++;
        }

        void select(String selector, String name) {
            ComboBox<?> list = Toolkit.on(() -> (ComboBox<?>) Shown.look(selector).orElseThrow());
            until(() -> list.getItems().contains(name));
            robot.interact(list::show);
            robot.interact(() -> list.getSelectionModel().select(list.getItems().indexOf(name)));
            robot.interact(list::hide);
        }

        /// Puts a text where the focus is.
        void paste(String text) {
            robot.interact(() ->
                    ((TextInputControl) window.scene().getFocusOwner()).replaceSelection(text));
        }

        void enter(String text) {
            paste(text);
            robot.type(KeyCode.ENTER);
        }

        /// @param route selects the fact with which the confirmation names the way to the cluster
        void send(String route) {
            until(() ->
                    OpenProgram.hasRead(app.model())
                            && nodes().stream().filter(node -> !node.withheld()).count() == 3);
            click("#board-choose");
            click("#board-choose-due");
            click("#reload-review");
            until(() -> Shown.look(route).isPresent());
            click("#reload-confirm-send");
        }

        private List<Node> nodes() {
            return app.model()
                    .snapshots()
                    .shownProperty()
                    .get()
                    .orElseThrow()
                    .snapshot()
                    .nodes()
                    .known()
                    .orElseThrow();
        }

        void seeVerified() {
            until(() -> app.reload().stateProperty().get() instanceof ReloadState.Ended);
            Verdict verdict =
                    Toolkit.on(() ->
                            app.reload()
                                    .stateProperty()
                                    .get()
                                    .run()
                                    .orElseThrow()
                                    .run()
                                    .verdict()
                                    .orElseThrow());
            assertEquals(Verdict.Word.VERIFIED, verdict.word(), verdict::sentence);
            assertTrue(verdict.sentence().contains("on 3 nodes"), verdict::sentence);
            raft.nodes()
                    .forEach(node ->
                            assertEquals(
                                    "v1.1.0",
                                    new ServerSetUp(raft.api(node)).info("payments").version()));
            assertTrue(clicks <= MOST_CLICKS, clicks + " clicks");
        }

        @Override
        public void close() {
            try (program) {
                Toolkit.run(() -> Pictures.write(name, window.scene()));
            }
            programs.awaitNoneRunning();
        }
    }
}
