package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.Gallery.picture;
import static dev.reseat.ui.window.fixtures.Gallery.small;
import static dev.reseat.ui.window.fixtures.PlanSample.CONTEXT;
import static dev.reseat.ui.window.fixtures.PlanSample.HOST;
import static dev.reseat.ui.window.fixtures.PlanSample.MOUNTS;

import dev.reseat.fakes.Example;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.PlanSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.vault.traits.ServerTraits;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// Plan and confirmations with names as long as real ones.
@Tag("pictures")
class PlanPicturesTest {
    private static Stream<DynamicTest> both(
            String name, ServerTraits traits, Consumer<SampleWindow> situation, String... words) {
        Supplier<SampleWindow> start = () -> PlanSample.window(traits);
        return Stream.of(
                picture("real-" + name, start, situation, words),
                small("real-" + name, start, situation, words));
    }

    private static SampleWindow plan(SampleWindow window) {
        window.choose(MOUNTS).arrange();
        return window;
    }

    @TestFactory
    Stream<DynamicTest> pictures() {
        String path = PlanSample.LONG.value();
        ServerTraits bao = Example.BAO_2_7;
        ServerTraits vault = Example.VAULT_1_20;
        return Stream.of(
                        both(
                                "plan-openbao",
                                bao,
                                w -> plan(w).press("#reload-scope-local"),
                                path,
                                HOST),
                        both("plan-vault", vault, PlanPicturesTest::plan, path, "prod-openbao-2"),
                        both(
                                "confirm-openbao",
                                bao,
                                w -> w.review(MOUNTS),
                                CONTEXT,
                                "Node by node"),
                        both("confirm-vault", vault, w -> w.review(MOUNTS), CONTEXT, HOST),
                        both(
                                "confirm-rehearsal",
                                bao,
                                w -> plan(w).press("#reload-rehearse"),
                                CONTEXT),
                        Stream.of(
                                Gallery.whole(
                                        "plan-details",
                                        w -> {
                                            w.choose(SampleWindow.THREE).arrange();
                                            w.press("#reload-details");
                                        },
                                        "Going back to corp-sso v0.9.1",
                                        "REQUESTS")))
                .flatMap(tests -> tests);
    }
}
