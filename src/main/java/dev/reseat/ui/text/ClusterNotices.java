package dev.reseat.ui.text;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Messages about what couldn't be read from the cluster.
public final class ClusterNotices {
    private ClusterNotices() {}

    /// Lists them in the order in which they matter for a reload.
    public static List<Notice> of(ClusterSnapshot snapshot) {
        List<Notice> notices = new ArrayList<>();
        Notice.unreadable(Messages.text("part.catalog"), snapshot.catalog())
                .map(n -> n.advising(Messages.text("mounts.noCatalog") + " " + n.advice()))
                .ifPresent(notices::add);
        add("part.auths", snapshot.auths(), notices);
        add("part.secrets", snapshot.secrets(), notices);
        add("part.nodes", snapshot.nodes(), notices);
        for (Raft.Server s : snapshot.unlisted()) {
            notices.add(
                    new Notice(
                            Messages.text("nodes.unlisted", s.id(), s.address()),
                            Messages.text("nodes.unlistedAdvice"),
                            Tone.ATTENTION));
        }
        // without secrets engines there are no connections, and the notice above says why
        if (snapshot.secrets().known().isPresent()) {
            add("part.databases", snapshot.databases(), notices);
            // the details name the engines that can't be read, because that right is optional
            if (snapshot.databases().known().filter(Databases::cut).isPresent()) {
                notices.add(new Notice(Messages.text("board.databases.cut"), "", Tone.ATTENTION));
            }
        }
        return List.copyOf(notices);
    }

    /// Tells that the cluster's list has no active node. Only a standby's own answer is evidence of that.
    public static Optional<Notice> noActiveNode(Assessment now) {
        if (now.nodesOutdated()
                || !(now.snapshot().nodes() instanceof Part.Known<List<Node>>(var nodes, _))
                || nodes.stream().anyMatch(Node::active)
                || nodes.stream().noneMatch(ClusterNotices::answersAsStandby)) {
            return Optional.empty();
        }
        boolean all = nodes.stream().allMatch(n -> answersAsStandby(n) || n.seal().closed());
        return Optional.of(
                new Notice(
                        Messages.text(all ? "nodes.noActive" : "nodes.noActive.answering"),
                        Messages.text("nodes.noActiveAdvice"),
                        Tone.DANGER));
    }

    private static boolean answersAsStandby(Node node) {
        return node.failure().isEmpty()
                && node.way() == Node.Way.OWN
                && node.seal() == SealStatus.UNSEALED
                && node.role() != NodeRole.UNKNOWN;
    }

    /// Names the nodes that only the history still knows.
    public static Stream<Notice> vanished(Assessment now) {
        return now.vanished().stream()
                .map(node ->
                        new Notice(
                                Messages.text("nodes.vanished", node),
                                Messages.text("nodes.unlistedAdvice"),
                                Tone.ATTENTION));
    }

    /// Tells of the mounts whose last reload failed although they aren't down. The newest failure gives the words.
    public static Optional<Notice> failed(Assessment now) {
        if (now.failed() == 0) {
            return Optional.empty();
        }
        FailedReload newest =
                now.failures().standing().stream()
                        .filter(failure -> !isDown(failure, now))
                        .findFirst()
                        .orElseThrow();
        String mount = newest.subject(now.snapshot().namespace());
        return Optional.of(
                new Notice(
                        Messages.text("notice.failed", mount, now.failed() - 1),
                        Messages.text(
                                "notice.failed.about",
                                newest.when(),
                                ErrorText.shortened(newest.errorForUser())),
                        Tone.DANGER));
    }

    /// Tells of the mounts that may have failed unseen.
    public static Optional<Notice> doubted(Assessment now) {
        List<String> mounts = now.failures().doubted(now.snapshot().namespace());
        return mounts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Notice(FailedReloads.doubt(mounts), "", Tone.ATTENTION));
    }

    private static boolean isDown(FailedReload failure, Assessment now) {
        return failure.mount().namespace().equals(now.snapshot().namespace())
                && now.mount(failure.mount().path()).filter(Assessment.Assessed::down).isPresent();
    }

    private static void add(String key, Part<?> part, List<Notice> notices) {
        Notice.unreadable(Messages.text(key), part).ifPresent(notices::add);
    }
}
