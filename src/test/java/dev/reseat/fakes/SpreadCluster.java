package dev.reseat.fakes;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.NamespaceTree.Child;
import dev.reseat.vault.snapshot.NamespaceTree.Closed;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Namespaces below the sample's: one with unreadable mounts, one that is locked, and one that may not be listed. In
/// `team-payments/eu` two mounts need a reload.
public final class SpreadCluster {
    public static final Namespace TOP = new Namespace("team-payments");
    public static final Namespace EU = new Namespace("team-payments/eu");
    public static final Namespace CARDS = new Namespace("team-payments/eu/cards");
    public static final Namespace US = new Namespace("team-payments/us");
    public static final Namespace SECRET = new Namespace("team-payments/vip");
    private static final PluginBuild BUILTIN = new PluginBuild("v2.7.2+builtin.bao", "");

    private SpreadCluster() {}

    private static VaultFailure denied(String right) {
        return new VaultFailure.Denied(
                new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts"),
                Example.right(right));
    }

    public static NamespaceTree tree() {
        return new NamespaceTree(
                TOP,
                List.of(
                        new Child(EU, false),
                        new Child(CARDS, false),
                        new Child(US, true),
                        new Child(SECRET, false)),
                List.of(new Closed(SECRET, denied("list on team-payments/vip/sys/namespaces"))),
                false);
    }

    /// Everything read that may be.
    public static AllNamespaces all() {
        return new AllNamespaces(
                known(tree()),
                List.of(
                        new NamespaceMounts(
                                TOP, SampleCluster.full().secrets(), SampleCluster.full().auths()),
                        new NamespaceMounts(
                                EU,
                                known(List.of(mount("kv"), mount("pki"))),
                                known(List.of(corp("corp"), corp("corp-guests")))),
                        new NamespaceMounts(
                                CARDS, known(List.of(mount("transit"))), known(List.of())),
                        new NamespaceMounts(US, known(List.of()), known(List.of())),
                        new NamespaceMounts(SECRET, unreadable(), unreadable())),
                true);
    }

    /// So many namespaces with five mounts each.
    public static AllNamespaces wide(int namespaces) {
        List<Namespace> all =
                IntStream.range(0, namespaces)
                        .mapToObj(i -> new Namespace("team-payments/n%05d".formatted(i)))
                        .toList();
        return new AllNamespaces(
                known(
                        new NamespaceTree(
                                TOP,
                                all.stream().map(n -> new Child(n, false)).toList(),
                                List.of(),
                                false)),
                all.stream()
                        .map(n ->
                                new NamespaceMounts(
                                        n,
                                        known(
                                                List.of(
                                                        mount("kv"),
                                                        mount("pki"),
                                                        mount("ssh"),
                                                        mount("totp"))),
                                        known(List.of(corp("corp")))))
                        .toList(),
                true);
    }

    /// So many namespaces, each in another state: read, denied (nine of ten), and of the read ones now and then one that is
    /// sealed, gone, silent or was never asked, because a person cancelled.
    public static AllNamespaces torn(int namespaces) {
        List<NamespaceMounts> all =
                IntStream.range(0, namespaces)
                        .mapToObj(i -> torn(new Namespace("team-payments/n%05d".formatted(i)), i))
                        .toList();
        List<Child> children = all.stream().map(s -> new Child(s.namespace(), false)).toList();
        return new AllNamespaces(
                known(new NamespaceTree(TOP, children, List.of(), false)), all, true);
    }

    private static NamespaceMounts torn(Namespace n, int i) {
        FailedRequest tried = new FailedRequest("GET", SampleCluster.ADDRESS, "/v1/sys/mounts");
        if (i % 10 != 0) {
            return new NamespaceMounts(n, unreadable(), unreadable());
        }
        return switch (i / 10 % 20) {
            case 3 -> failed(n, new VaultFailure.Sealed(tried, SealStatus.SEALED));
            case 7 -> failed(n, new VaultFailure.NotFound(tried, "namespace not found"));
            case 11 -> failed(n, new VaultFailure.TimedOut(tried, Duration.ofSeconds(10)));
            case 15 -> new NamespaceMounts(n, new Part.Awaited<>(), new Part.Awaited<>());
            default ->
                    new NamespaceMounts(
                            n,
                            known(List.of(mount("kv"), mount("pki"))),
                            known(List.of(corp("corp"))));
        };
    }

    private static NamespaceMounts failed(Namespace n, VaultFailure why) {
        return new NamespaceMounts(n, new Part.Unreadable<>(why), new Part.Unreadable<>(why));
    }

    private static <T> Part<T> known(T value) {
        return new Part.Known<>(value, SampleCluster.READ);
    }

    private static <T> Part<T> unreadable() {
        return new Part.Unreadable<>(denied("read on sys/mounts"));
    }

    private static Mount mount(String name) {
        return new Mount(MountPath.secret(name), name, name + "_1", "", "", BUILTIN, "supported");
    }

    private static Mount corp(String name) {
        return new Mount(
                MountPath.auth(name),
                "corp-sso",
                "auth_" + name,
                "",
                "v0.9.2",
                SampleCluster.CORP_OLD,
                "");
    }
}
