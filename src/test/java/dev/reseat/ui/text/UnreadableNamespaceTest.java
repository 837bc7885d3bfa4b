package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.text.UnreadableNamespace.Kind;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadableNamespaceTest {
    private static final Namespace TEAM = new Namespace("team");

    @Test
    void eachNamespaceStandsOnceByTheGravestOfItsReasons() {
        List<UnreadableNamespace> all = UnreadableNamespace.of(SpreadCluster.all());
        assertEquals(
                List.of(SpreadCluster.SECRET),
                all.stream().map(UnreadableNamespace::namespace).toList());
        assertEquals(Kind.DENIED, all.getFirst().kind());
        assertEquals(
                List.of(
                        "The mounts of team-payments/vip can’t be read: the token lacks read on sys/mounts.",
                        "Child namespaces of team-payments/vip can’t be listed: the token lacks list on"
                                + " team-payments/vip/sys/namespaces."),
                all.getFirst().said().stream().map(Notice::sentence).toList());
    }

    private static AllNamespaces one(NamespaceMounts swept, boolean locked, boolean ended) {
        NamespaceTree tree =
                new NamespaceTree(
                        Namespace.ROOT, List.of(new Child(TEAM, locked)), List.of(), false);
        return new AllNamespaces(new Part.Known<>(tree, SampleCluster.READ), List.of(swept), ended);
    }

    private static final NamespaceMounts AWAITED =
            new NamespaceMounts(TEAM, new Part.Awaited<>(), new Part.Awaited<>());

    @Test
    void whatIsAwaitedIsNotAskedOnlyOnceTheReadingIsOver() {
        assertEquals(List.of(), UnreadableNamespace.of(one(AWAITED, false, false)));
        assertEquals(
                Kind.NOT_ASKED,
                UnreadableNamespace.of(one(AWAITED, false, true)).getFirst().kind());
    }

    @Test
    void aLockIsTheReasonForWhateverItsNamespaceAnswers() {
        VaultFailure no =
                new VaultFailure.Rejected(
                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts"),
                        503,
                        "locked");
        NamespaceMounts refused =
                new NamespaceMounts(TEAM, new Part.Unreadable<>(no), new Part.Unreadable<>(no));
        assertEquals(
                Kind.LOCKED, UnreadableNamespace.of(one(refused, true, true)).getFirst().kind());
        assertEquals(
                Kind.FAILED, UnreadableNamespace.of(one(refused, false, true)).getFirst().kind());
        NamespaceMounts read =
                new NamespaceMounts(
                        TEAM,
                        new Part.Known<>(List.of(), SampleCluster.READ),
                        new Part.Known<>(List.of(), SampleCluster.READ));
        assertEquals(List.of(), UnreadableNamespace.of(one(read, true, true)));
    }

    @Test
    void aTableThatCameInPartIsToldApartFromOneThatIsDenied() {
        VaultFailure why =
                new VaultFailure.Denied(
                        new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/auth"),
                        new RequiredRight("read", "sys/auth"));
        NamespaceMounts some =
                new NamespaceMounts(
                        TEAM,
                        new Part.Known<>(List.of(), SampleCluster.READ),
                        new Part.Partial<>(List.of(), SampleCluster.READ, why));
        UnreadableNamespace unread = UnreadableNamespace.of(one(some, false, true)).getFirst();
        assertEquals(Kind.PARTLY, unread.kind());
        assertTrue(
                unread.said()
                        .getFirst()
                        .sentence()
                        .startsWith("Auth mounts in team may be incomplete"),
                unread.said().getFirst().sentence());
    }
}
