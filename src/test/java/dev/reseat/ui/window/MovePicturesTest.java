package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Catalog.Pin;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.ChoiceBox;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The choice of another version, the dialog that registers one, and the copy of a cluster to practise on.
@Tag("pictures")
class MovePicturesTest {
    private static final DetailsTarget SSO =
            new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso");

    private static ClusterSnapshot pinned() {
        Pin pin = new Pin(PluginType.AUTH, "corp-sso", "v0.9.2");
        List<Plugin> rows = SampleCluster.full().catalog().known().orElseThrow().plugins();
        return SampleCluster.full().withCatalog(Example.known(new Catalog(rows, List.of(pin))));
    }

    private static SampleWindow newDeclared(SampleWindow window, EntrySource source) {
        window.show(DetailsActionsTest.declared(source)).open(SSO).arrange();
        return window.press("#details-new-version")
                .write("#version-number", "v0.9.3")
                .write("#version-sum", "4f".repeat(32))
                .write("#version-command", "corp-sso_v0.9.3");
    }

    private static void newVersion(SampleWindow window) {
        window.choose(THREE).arrange();
        window.press("#reload-version-new")
                .write("#version-number", "v0.9.3")
                .write("#version-sum", "4f".repeat(32))
                .write("#version-command", "corp-sso_v0.9.3");
    }

    @TestFactory
    Stream<DynamicTest> moves() {
        return Stream.of(
                small(
                        "move-plan",
                        w -> {
                            w.choose(THREE);
                            w.parts.reload().move(THREE, "v0.9.1");
                        },
                        "Move 3 mounts to v0.9.1 on 5 nodes…"),
                small(
                        "move-pin",
                        w -> {
                            w.show(pinned()).choose(THREE.subList(0, 1));
                            w.parts.reload().move(THREE.subList(0, 1), "v0.9.1");
                        },
                        "The pin also changes what"),
                small("move-new-version", MovePicturesTest::newVersion, "Register v0.9.3"),
                picture("register-on-production", MovePicturesTest::newVersion, "Register v0.9.3"),
                small(
                        "declared-details",
                        w ->
                                w.show(DetailsActionsTest.declared(EntrySource.DECLARED_FILE))
                                        .open(SSO),
                        "To remove it, remove its plugin block"),
                picture(
                        "declare-version",
                        w -> newDeclared(w, EntrySource.DECLARED_FILE),
                        "Copy plugin block",
                        "sha256sum"),
                small(
                        "declare-image",
                        w ->
                                newDeclared(w, EntrySource.DECLARED_IMAGE)
                                        .write("#version-source", "registry.example.com/corp-sso")
                                        .press("#version-register"),
                        "Copied",
                        "binary_name"),
                small(
                        "remove-version",
                        w -> {
                            w.show(DetailsActionsTest.withUnused()).open(SSO);
                            w.arrange();
                            w.press("#details-version-2-remove").arrange();
                        },
                        "Remove corp-sso v0.9.0 from the catalog"),
                small(
                        "practise-on-a-copy",
                        w -> {
                            w.show(SampleCluster.withLongNodeNames(SampleCluster.full()));
                            w.choose(THREE).arrange();
                            w.model.copies().open(Optional.empty());
                            ChoiceBox<?> fault =
                                    (ChoiceBox<?>)
                                            w.laidOut().lookup("#copy").lookup(".choice-box");
                            fault.getSelectionModel().selectLast();
                        },
                        "Practice on a copy of",
                        "Start the copy"));
    }
}
