package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RiskKind;
import dev.reseat.reload.RunningNodes;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks what a step-down does to mounts and connections. A node that takes over starts each anew, also if it has run plugins
/// as a standby.
record SuccessorChecks(Assessment now, ReloadPlan plan, CheckList found) {

    /// A mount or connection.
    ///
    /// @param down true if it has nothing left to lose
    private record User(String name, NextStart next, boolean down) {}

    void add() {
        List<User> users = users();
        List<User> unregistered =
                users.stream().filter(u -> u.next() instanceof NextStart.NoRow).toList();
        if (!unregistered.isEmpty()) {
            cannotStart(
                    "The next active node can’t start %s: the version isn’t in the catalog."
                            .formatted(names(unregistered)),
                    unregistered);
        }
        Map<NextStart, List<User>> byBuild =
                users.stream()
                        .collect(
                                Collectors.groupingBy(
                                        User::next, LinkedHashMap::new, Collectors.toList()));
        List<String> standbys =
                new RunningNodes(now.snapshot())
                        .all().stream().filter(n -> !n.active()).map(Node::name).toList();
        byBuild.forEach((next, same) -> {
            Optional<SharedFiles.Doubt> doubt = now.files().doubt(next);
            if (doubt.isPresent()) {
                cannotStart(
                        "The next active node may not start %s: %s."
                                .formatted(names(same), doubt.get().why()),
                        same);
            } else if (next instanceof NextStart.Row(Plugin row, _)
                    && !now.files().rivals(row).isEmpty()
                    && !standbys.isEmpty()) {
                found.warn(
                        RiskKind.NODE_RESTARTS,
                        new Check(
                                Check.Level.WARNING,
                                Code.SHARED_FILE,
                                standbys,
                                FileChecks.makeSure(standbys, row),
                                new StandbyFiles(now.snapshot(), found).comparison(plan, row)));
            }
        });
    }

    /// Leaves out a connection that was read before the catalog lost its version, because it may have moved since.
    private List<User> users() {
        ClusterSnapshot snapshot = now.snapshot();
        List<User> users = new ArrayList<>();
        for (Assessment.Assessed mount : now.mounts()) {
            users.add(
                    new User(
                            mount.location().seenFrom(snapshot.namespace()),
                            mount.next(),
                            mount.downEverywhere()));
        }
        Databases databases = snapshot.databases().known().orElse(Databases.NONE);
        Set<DatabaseConnection> unregistered = databases.unregistered(snapshot.catalog()).keySet();
        for (DatabaseConnection connection : databases.connections()) {
            NextStart next = connection.next(snapshot.catalog());
            if (!(next instanceof NextStart.NoRow) || unregistered.contains(connection)) {
                users.add(new User(connection.label(), next, false));
            }
        }
        return users;
    }

    private void cannotStart(String text, List<User> users) {
        boolean harms = users.stream().anyMatch(user -> !user.down());
        found.warn(RiskKind.NODE_RESTARTS, Check.ofHarm(Code.SUCCESSOR_CANNOT_START, text, harms));
    }

    private static String names(List<User> users) {
        return Plurals.some(users.stream().map(User::name).toList());
    }
}
