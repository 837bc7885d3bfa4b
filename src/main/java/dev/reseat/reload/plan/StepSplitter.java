package dev.reseat.reload.plan;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Divides mounts into requests, which each node gets if they are reloaded one after the other. A version is
/// set before the mounts are reloaded: on all of them, or on those of each request. External plugins come
/// before builtins, one plugin after another. Mounts that change come first, so that a canary can be verified.
/// Before them come those that only some nodes have changed. A mount on which the same build has failed is the very first, alone
/// at any pace. Mounts that a first one would take down share the last request of their plugin, at any pace too.
final class StepSplitter {
    private static final int FEW = 5;

    /// A list of this size ends within the server's 90 seconds. One external mount takes 0.07 to 1.6 s on the servers
    /// tested.
    private static final int LIST = 50;

    /// The largest list of builtins: half of the 1000 JSON strings that OpenBao accepts in one body.
    private static final int LARGEST = 500;

    /// Mounts in the order of the steps, and the steps.
    record Cut(List<PlannedMount> mounts, List<Step> steps) {}

    private final ReloadChoice choice;
    private final ServerTraits traits;
    private final Namespace namespace;
    private final List<PlannedMount> ordered = new ArrayList<>();
    private final List<Request> requests = new ArrayList<>();

    private record Request(Step.Role role, PlannedRequest wire, List<Integer> mounts) {}

    private StepSplitter(ReloadChoice choice, ServerTraits traits, Namespace namespace) {
        this.choice = choice;
        this.traits = traits;
        this.namespace = namespace;
    }

    /// The mounts that don't follow the usual order.
    ///
    /// @param failed those on which the same build has failed, the likeliest to fail again first
    /// @param unfinished those that run their build on some nodes only
    /// @param together those whose process can't start again
    /// @param standbysFirst the standbys that get the request for a mount before the active node
    /// @param setFirst those that get their version before the first reload, at any pace
    record Order(
            List<MountPath> failed,
            Set<MountPath> unfinished,
            Set<MountPath> together,
            Map<MountPath, Set<NodeAddress>> standbysFirst,
            Set<MountPath> setFirst) {}

    /// Returns the most mounts that one request names.
    static int largest(ServerTraits traits) {
        return traits.jsonStrings() == 0 ? LARGEST : Math.min(LARGEST, traits.jsonStrings() / 2);
    }

    static Cut cut(
            List<PlannedMount> mounts,
            Order order,
            ReloadChoice choice,
            ServerTraits traits,
            List<PlannedNode> nodes,
            Namespace namespace) {
        StepSplitter steps = new StepSplitter(choice, traits, namespace);
        switch (choice.target()) {
            case ReloadTarget.OfPlugin p -> steps.byName(p.name(), mounts);
            case ReloadTarget.OfMounts _ -> steps.byMounts(mounts, order);
            case ReloadTarget.Rehearsal _, ReloadTarget.Connections _ -> {
                return new Cut(List.of(), List.of());
            }
            case ReloadTarget.CatalogEntry entry when entry.unchanged() -> {
                return new Cut(List.of(), List.of());
            }
            case ReloadTarget.CatalogEntry entry -> {
                return new Cut(
                        List.of(),
                        List.of(
                                new Step.ChangeCatalog(
                                        0,
                                        PlannedRequests.ofCatalog(entry),
                                        nodes.getFirst().asked(),
                                        List.of(0))));
            }
            case ReloadTarget.ActiveNode _ -> {
                Step down =
                        new Step.StepDown(
                                0,
                                PlannedRequests.ofStepDown(),
                                nodes.getFirst().asked(),
                                List.of(0));
                return new Cut(List.of(), List.of(down));
            }
        }
        return new Cut(List.copyOf(steps.ordered), steps.at(nodes, order));
    }

    /// Moves, sets or removes the pin of each plugin, before anything is reloaded. It can't be done in batches.
    private void pins(List<PlannedNode> nodes, List<Step> steps) {
        Set<String> plugins = new HashSet<>();
        for (int m = 0; m < ordered.size(); m++) {
            PlannedMount mount = ordered.get(m);
            String after = choice.pinAfter(mount.pinned());
            if (!after.equals(mount.pinned())
                    && plugins.add(mount.path().type() + "/" + mount.plugin())) {
                add(m, after, true, PlannedRequests.ofPin(mount, after), nodes, steps);
            }
        }
    }

    /// Sets the chosen version on mounts that aren't set to it.
    private void set(Collection<Integer> mounts, List<PlannedNode> nodes, List<Step> steps) {
        String version = choice.version();
        for (int m : mounts) {
            PlannedMount mount = ordered.get(m);
            if (version != null
                    && !choice.changesPin(mount.pinned())
                    && !mount.configuredVersion().equals(version)) {
                PlannedRequest wire = PlannedRequests.ofVersion(mount.path(), version, namespace);
                add(m, version, false, wire, nodes, steps);
            }
        }
    }

    /// Adds a setting. The active node decides for all.
    private static void add(
            int mount,
            String version,
            boolean pin,
            PlannedRequest wire,
            List<PlannedNode> nodes,
            List<Step> steps) {
        steps.add(
                new Step.SetVersion(
                        steps.size(),
                        wire,
                        PlannedNode.activeOf(nodes).asked(),
                        mount,
                        version,
                        pin,
                        IntStream.range(0, nodes.size()).boxed().toList()));
    }

    /// Addresses the requests. Each node gets all of them before the next one, or each batch reaches all nodes before the next.
    private List<Step> at(List<PlannedNode> nodes, Order order) {
        List<Step> steps = new ArrayList<>();
        List<List<Integer>> groups = nodeGroups(nodes);
        pins(nodes, steps);
        IntPredicate setFirst =
                m -> !choice.byBatch() || order.setFirst().contains(ordered.get(m).path());
        set(IntStream.range(0, ordered.size()).filter(setFirst).boxed().toList(), nodes, steps);
        if (choice.byBatch() || traits.nodesTakeTurns()) {
            for (Request r : requests) {
                set(r.mounts().stream().filter(m -> !setFirst.test(m)).toList(), nodes, steps);
                Set<NodeAddress> first = new HashSet<>();
                r.mounts()
                        .forEach(m ->
                                first.addAll(
                                        order.standbysFirst()
                                                .getOrDefault(ordered.get(m).path(), Set.of())));
                groups.stream()
                        .sorted(
                                Comparator.comparing(reached ->
                                        !first.contains(nodes.get(reached.getFirst()).asked())))
                        .forEach(reached -> add(r, reached, nodes, steps));
            }
        } else {
            groups.forEach(reached -> requests.forEach(r -> add(r, reached, nodes, steps)));
        }
        return List.copyOf(steps);
    }

    /// A standby forwards a reload whose plugin tries to write. The active node would then reload, and its write crash the standby.
    private void add(Request r, List<Integer> reached, List<PlannedNode> nodes, List<Step> steps) {
        PlannedNode node = nodes.get(reached.getFirst());
        boolean standby =
                traits.reloadCanCrashStandby()
                        && choice.scope() == ReloadScope.LOCAL
                        && node.role() == NodeRole.STANDBY
                        && node.unseen() == null;
        PlannedRequest wire = standby ? r.wire().unforwarded() : r.wire();
        steps.add(new Step.Reload(steps.size(), r.role(), wire, node.asked(), r.mounts(), reached));
    }

    /// Groups the nodes that one request should reach; the first of each group gets it. A node that needs a restart gets
    /// none and joins the first group.
    private List<List<Integer>> nodeGroups(List<PlannedNode> nodes) {
        List<List<Integer>> groups = new ArrayList<>();
        List<Integer> restarted = new ArrayList<>();
        for (int n = 0; n < nodes.size(); n++) {
            if (nodes.get(n).needsRestart()) {
                restarted.add(n);
            } else if (groups.isEmpty() || choice.nodeByNode()) {
                groups.add(new ArrayList<>(List.of(n)));
            } else {
                groups.getFirst().add(n);
            }
        }
        if (!groups.isEmpty()) {
            groups.getFirst().addAll(restarted);
        }
        return groups;
    }

    private void byName(String plugin, List<PlannedMount> mounts) {
        // Sent even if nothing matches here, because another node may have more mounts. The checks
        // tell the user what to expect.
        ordered.addAll(mounts);
        add(
                Step.Role.BY_NAME,
                PlannedRequests.ofPlugin(plugin, choice.scope(), namespace),
                0,
                mounts.size());
    }

    private void byMounts(List<PlannedMount> chosen, Order order) {
        List<MountPath> failed = order.failed();
        Map<MountPath, Integer> rank = new HashMap<>();
        failed.forEach(path -> rank.put(path, rank.size()));
        order.unfinished().forEach(path -> rank.putIfAbsent(path, failed.size()));
        List<PlannedMount> mounts = new ArrayList<>(chosen);
        mounts.sort(Comparator.comparingInt(m -> rank.getOrDefault(m.path(), rank.size())));
        if (!failed.isEmpty() && !mounts.getFirst().external() && mounts.size() > 1) {
            list(Step.Role.CANARY, List.of(mounts.removeFirst()));
        }
        Map<List<Object>, List<PlannedMount>> external = new LinkedHashMap<>();
        List<PlannedMount> builtins = new ArrayList<>();
        for (PlannedMount m : mounts) {
            if (m.external()) {
                // Mounts that work share no request with those whose standbys go first.
                boolean apart =
                        order.standbysFirst().containsKey(m.path())
                                && !order.together().contains(m.path());
                external.computeIfAbsent(
                                List.of(m.path().type(), m.plugin(), apart), _ -> new ArrayList<>())
                        .add(m);
            } else {
                builtins.add(m);
            }
        }
        for (List<PlannedMount> plugin : external.values()) {
            List<PlannedMount> changingFirst = new ArrayList<>(plugin);
            changingFirst.removeIf(m -> order.together().contains(m.path()));
            changingFirst.sort(
                    Comparator.comparingInt(
                            m -> rank.containsKey(m.path()) ? 0 : m.changes() ? 1 : 2));
            if (!changingFirst.isEmpty()) {
                external(changingFirst, failed.contains(changingFirst.getFirst().path()));
            }
            lists(
                    plugin.stream().filter(m -> order.together().contains(m.path())).toList(),
                    largest(traits));
        }
        lists(builtins, choice.pace() == Pace.ONE_BY_ONE ? 1 : largest(traits));
    }

    private void external(List<PlannedMount> mounts, boolean firstFailed) {
        int alone = firstFailed && mounts.size() > 1 && choice.pace() != Pace.CAREFUL ? 1 : 0;
        if (alone > 0) {
            list(Step.Role.CANARY, mounts.subList(0, alone));
        }
        int most = traits.reloadsInParallel() ? ServerTraits.PARALLEL_RELOADS : LIST;
        switch (choice.pace()) {
            case ONE_BY_ONE -> lists(mounts.subList(alone, mounts.size()), 1);
            case TOGETHER -> lists(mounts.subList(alone, mounts.size()), most);
            case CAREFUL -> {
                int n = mounts.size();
                list(n == 1 ? Step.Role.LIST : Step.Role.CANARY, mounts.subList(0, 1));
                if (n > 1) {
                    list(Step.Role.FEW, mounts.subList(1, Math.min(n, 1 + FEW)));
                }
                if (n > 1 + FEW) {
                    lists(mounts.subList(1 + FEW, n), most);
                }
            }
        }
    }

    private void lists(List<PlannedMount> mounts, int size) {
        for (int from = 0; from < mounts.size(); from += size) {
            list(Step.Role.LIST, mounts.subList(from, Math.min(mounts.size(), from + size)));
        }
    }

    private void list(Step.Role role, List<PlannedMount> mounts) {
        int from = ordered.size();
        ordered.addAll(mounts);
        List<MountPath> paths = mounts.stream().map(PlannedMount::path).toList();
        add(role, PlannedRequests.ofMounts(paths, choice.scope(), namespace), from, mounts.size());
    }

    private void add(Step.Role role, PlannedRequest wire, int from, int count) {
        List<Integer> indexes = new ArrayList<>(count);
        for (int i = from; i < from + count; i++) {
            indexes.add(i);
        }
        requests.add(new Request(role, wire, List.copyOf(indexes)));
    }
}
