package dev.reseat.ui.window;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.Trials;
import dev.reseat.profile.SavedConnection;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A production cluster in Kubernetes, with names as long as real ones.
final class PlanSample {
    static final String CONTEXT = "arn:aws:eks:eu-west-1:111122223333:cluster/payments-prod";
    static final String HOST = "ip-10-42-17-203.eu-west-1.compute.internal";
    static final MountPath LONG =
            MountPath.auth("business-units/payments/eu-west-1/partners/corporate-sso");
    static final List<MountPath> MOUNTS =
            List.of(MountPath.auth("corp"), LONG, MountPath.auth("corp-ci"));

    private PlanSample() {}

    static SampleWindow window(ServerTraits traits) {
        SavedConnection saved =
                SavedConnection.of(
                        Map.of(
                                "name", "payments-prod",
                                "address", "http://prod-openbao.secrets.svc:8200",
                                "reachedThrough", "kubernetes",
                                "kubernetesContext", CONTEXT,
                                "kubernetesNamespace", "secrets",
                                "kubernetesPod", "prod-openbao-0"));
        ClusterSnapshot sample = ScopeJourneyTest.sample(traits);
        return SampleWindow.through(new FakePast(), saved)
                .show(
                        sample.withRights(Example.known(Trials.all()))
                                .withNodes(sample.nodes().map(PlanSample::renamed))
                                .withAuths(
                                        sample.auths()
                                                .map(all ->
                                                        all.stream()
                                                                .map(PlanSample::moved)
                                                                .toList())));
    }

    private static List<Node> renamed(List<Node> nodes) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> nodes.get(i).named(i == 0 ? HOST : "prod-openbao-" + i))
                .toList();
    }

    private static Mount moved(Mount m) {
        return m.path().equals(MountPath.auth("corp-partners"))
                ? new Mount(
                        LONG,
                        m.plugin(),
                        m.accessor(),
                        "",
                        m.configuredVersion(),
                        m.running(),
                        "",
                        false)
                : m;
    }
}
