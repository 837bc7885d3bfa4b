package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.kit.card.Fact;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Data that the details request only on demand: the server's JSON.
class OnDemandTest extends DetailsSetup {
    @BeforeEach
    void start() {
        connect();
        snapshots.publish(SampleCluster.full());
    }

    private static RawJson known(String asked, String json, String... withheld) {
        return new RawJson(asked, new Part.Known<>(json, SampleCluster.READ), List.of(withheld));
    }

    private static RawJson denied(String asked) {
        VaultFailure why =
                new VaultFailure.Denied(
                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts/auth/corp"),
                        new RequiredRight("read", "sys/mounts/auth/corp"));
        return new RawJson(asked, new Part.Unreadable<>(why), List.of());
    }

    @Test
    void aPluginOfTheServersConfigurationIsCalledThat() {
        Part<String> json = new Part.Known<>("{}", SampleCluster.READ);
        RawText text = RawText.of(List.of(new RawJson("GET /v1/row", json, List.of(), true)));
        assertTrue(text.said().getFirst().contains("Change it only there"));
    }

    @Test
    void theServersOwnWordsAreAskedOnceAndOnlyWhenWanted() {
        List<RawJsonTopic> asked = new ArrayList<>();
        cluster.rawJson(topic -> {
            asked.add(topic);
            return List.of(known("GET /v1/sys/mounts/auth/corp", "{}"));
        });
        opening.open(CORP);
        assertEquals(List.of(), asked);
        model.askRaw();
        assertEquals(List.of(new RawJsonTopic.OfMount(MountPath.auth("corp"))), asked);
        assertFalse(model.raw.property().get().going());
        opening.open(node(2));
        assertEquals(RawJsonModel.Result.NOTHING, model.raw.property().get());
    }

    @Test
    void wordsOnWhatIsNoLongerShownAreDropped() {
        cluster.rawJson(_ -> List.of(known("GET /v1/x", "{}")));
        hold();
        opening.open(CORP);
        run();
        model.askRaw();
        assertTrue(model.raw.property().get().going());
        opening.open(node(2));
        run();
        assertEquals(RawJsonModel.Result.NOTHING, model.raw.property().get());
    }

    @Test
    void aMissingRightAndWhatWasLeftOutAreSaidInASentenceEach() {
        RawText text =
                RawText.of(
                        List.of(
                                denied("GET /v1/sys/mounts/auth/corp"),
                                known(
                                        "GET /v1/sys/internal/ui/mounts/auth/corp",
                                        "{\"a\": 1}",
                                        "options.password")));
        assertEquals("{\"a\": 1}", text.json());
        assertEquals(
                List.of(
                        "GET /v1/sys/internal/ui/mounts/auth/corp",
                        "GET /v1/sys/mounts/auth/corp: the token lacks read on sys/mounts/auth/corp."
                                + " Ask for a policy with read on sys/mounts/auth/corp.",
                        "Hidden because it may be secret: options.password."),
                text.said());
    }

    @Test
    void severalAnswersEachStandBelowTheirQuestion() {
        RawText text = RawText.of(List.of(known("GET /a", "{}"), known("GET /b", "[]")));
        assertEquals("GET /a\n{}\n\nGET /b\n[]", text.json());
        assertEquals(List.of(), text.said());
    }

    @Test
    void aNodeSaysWhatTheRaftStorageSaysOfIt() {
        List<String> raft =
                ((NodeFacts) open(node(4)))
                        .facts().stream()
                                .filter(f -> f.id().startsWith("raft"))
                                .map(Fact::value)
                                .toList();
        assertEquals(
                List.of(
                        "bao-4",
                        "follower, voter",
                        "292 entries",
                        "not healthy",
                        "38 s before the leader’s last check"),
                raft);
    }
}
