package dev.reseat.history;

import dev.reseat.reload.ReloadPlan;
import tools.jackson.databind.node.ObjectNode;

/// Turns a plan into one that was made through Kubernetes.
public final class KubernetesSample {
    private static final String ADDRESS = "https://bao.secrets.svc:8200";

    private KubernetesSample() {}

    public static ReloadPlan in(String context, ReloadPlan plan) {
        ObjectNode json = StoredJson.tree(plan);
        json.withObject("origin")
                .put("address", ADDRESS)
                .putObject("kubernetes")
                .put("context", context)
                .put("namespace", "secrets")
                .put("pod", "bao-1");
        return StoredJson.plan(
                json.toString().replaceAll("(bao-\\d)\\.example\\.com", "$1.secrets.pod"));
    }
}
