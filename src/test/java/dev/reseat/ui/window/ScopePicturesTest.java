package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.SampleWindow.THREE;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.traits.ServerTraits;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Target, scope and version of a plan on each product.
@Tag("pictures")
class ScopePicturesTest {
    private static Stream<DynamicTest> on(String name, ServerTraits traits, String... words) {
        Supplier<SampleWindow> start = () -> SampleWindow.staging(SampleCluster.inRoot(traits));
        return Stream.of(
                Gallery.small("scope-" + name, start, w -> w.choose(THREE), words),
                Gallery.picture("scope-" + name, start, w -> w.choose(THREE), words));
    }

    @TestFactory
    Stream<DynamicTest> products() {
        return Stream.of(
                        on("community", Example.VAULT_1_20, "Scope", "on the active node only."),
                        on("enterprise", Example.ENTERPRISE, "Global", "what a standby runs."),
                        on("openbao", Example.BAO_2_7, "Node by node", "Version"))
                .flatMap(tests -> tests);
    }
}
