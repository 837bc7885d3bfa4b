package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.CatalogRow;
import dev.reseat.practice.state.ErrorEnvelope;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.StartFailed;
import dev.reseat.practice.state.Trait;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// Serves the plugin catalog. Reading it waits while a plugin process starts at that node.
final class CatalogRoutes {
    private CatalogRoutes() {}

    static Answer overview(ApiCall call) throws InterruptedException {
        call.node().starter().awaitStart();
        var rows = call.cluster().catalog().rows();
        var data = JsonAnswers.object();
        for (var type : List.of("auth", "database", "secret")) {
            var names = data.putArray(type);
            rows.stream()
                    .filter(row -> row.id().type().equals(type))
                    .map(row -> row.id().name())
                    .distinct()
                    .forEach(names::add);
        }
        var detailed = data.putArray("detailed");
        for (var row : rows) {
            ObjectNode line = detailed.addObject();
            line.put("name", row.id().name())
                    .put("type", row.id().type())
                    .put("version", row.id().version());
            line.put("builtin", row.builtin());
            if (row.builtin()) {
                line.put("deprecation_status", row.deprecation());
            } else {
                line.put("sha256", row.sha256());
            }
        }
        return Replies.data(call, data);
    }

    private static PluginId id(ApiCall call, String version) {
        return new PluginId(call.part("type"), call.part("name"), version);
    }

    private static String version(ApiCall call) {
        return call.request().query("version").orElse("");
    }

    static Answer one(ApiCall call) throws InterruptedException {
        call.node().starter().awaitStart();
        var row =
                call.cluster()
                        .catalog()
                        .find(call.part("type"), call.part("name"), version(call))
                        .orElseThrow(() -> new Refused(404));
        // Seen on OpenBao 2.7.2, not on 2.6.2 and Vault.
        if (call.behaviour().has(Trait.OCI_IN_CATALOG) && !row.builtin()) {
            refuseWithoutFile(call, row.command());
        }
        var data = JsonAnswers.object();
        data.put("name", row.id().name())
                .put("version", row.id().version())
                .put("builtin", row.builtin());
        data.put("command", row.command()).put("sha256", row.sha256());
        if (row.builtin()) {
            data.putNull("args").put("deprecation_status", row.deprecation());
        } else {
            data.putArray("args");
        }
        if (call.behaviour().has(Trait.OCI_IN_CATALOG)) {
            data.put("oci", false).put("declarative", false);
        }
        return Replies.data(call, data);
    }

    /// Like real servers, doesn't start the binary but checks that the active node has it.
    static Answer register(ApiCall call) {
        var command = call.text("command");
        refuseWithoutFile(call, command);
        var id = id(call, call.text("version"));
        var sha = call.text("sha256");
        call.cluster().catalog().register(new CatalogRow(id, sha, command, ""));
        return JsonAnswers.nothing();
    }

    /// Starts the program to learn its type, and saves nothing if that fails.
    static Answer registerWithoutType(ApiCall call) {
        var command = call.text("command");
        refuseWithoutFile(call, command);
        var catalog = call.cluster().catalog();
        var type =
                catalog.rows().stream()
                        .filter(row -> row.command().equals(command))
                        .map(row -> row.id().type())
                        .findFirst()
                        .orElse("secret");
        var id = new PluginId(type, call.part("name"), call.text("version"));
        var row = new CatalogRow(id, call.text("sha256"), command, "");
        boolean badLimit =
                call.body()
                        .path("env")
                        .valueStream()
                        .anyMatch(v -> v.asString().matches("GOMEMLIMIT=(?!off$)\\D.*"));
        try {
            call.node().starter().learnType(row, badLimit);
        } catch (StartFailed e) {
            throw new Refused(
                    e.cause().contains("permission denied") ? 403 : 500, e.asRegistrationSaysIt());
        }
        catalog.register(row);
        return JsonAnswers.nothing();
    }

    private static void refuseWithoutFile(ApiCall call, String command) {
        if (!call.node().files().containsKey(command)) {
            throw new Refused(
                    500,
                    ErrorEnvelope.around(
                            "error while validating the command path: lstat /opt/plugins/"
                                    + command
                                    + ": no such file or directory"));
        }
    }

    static Answer deregister(ApiCall call) {
        var id = id(call, version(call));
        if (call.cluster().pins().all().contains(id)) {
            throw new Refused(500, ErrorEnvelope.around("cannot delete a pinned version"));
        }
        call.cluster().catalog().deregister(id);
        return JsonAnswers.nothing();
    }
}
