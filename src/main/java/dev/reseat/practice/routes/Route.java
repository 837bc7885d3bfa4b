package dev.reseat.practice.routes;

import static dev.reseat.practice.routes.Route.Where.ACTIVE_AFTER_START;
import static dev.reseat.practice.routes.Route.Where.ACTIVE_ONLY;
import static dev.reseat.practice.routes.Route.Where.ANY_NODE_ANYBODY;
import static dev.reseat.practice.routes.Route.Where.STANDBYS_TOO;
import static dev.reseat.practice.routes.Route.Where.STANDBYS_TOO_ANYBODY;

import dev.reseat.practice.http.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One row of the routing table.
///
/// @param pattern operation and path; `{name}` matches one part, `{name*}` the rest
/// @param where the nodes that answer it themselves
/// @param action creates the answer
record Route(Pattern pattern, Where where, Action action) {
    /// Nodes that answer a request themselves.
    enum Where {
        ANY_NODE_ANYBODY,
        /// The active node, and standbys that answer for themselves.
        STANDBYS_TOO,
        /// The active node, and standbys that answer for themselves, without a token.
        STANDBYS_TOO_ANYBODY,
        /// The active node. A standby forwards the request.
        ACTIVE_ONLY,
        /// The active node. A standby of OpenBao starts the plugin first, and forwards only once it finds that it can't save.
        ACTIVE_AFTER_START
    }

    @FunctionalInterface
    interface Action {
        Answer answer(ApiCall call) throws InterruptedException;
    }

    private static Route of(String request, Where where, Action action) {
        var expression =
                request.replaceAll("\\{(\\w+)\\*}", "(?<$1>.+?)/?")
                        .replaceAll("\\{(\\w+)}", "(?<$1>[^/]+)");
        return new Route(Pattern.compile(expression), where, action);
    }

    /// The routing table, in which the first matching route counts.
    static List<Route> all() {
        var row = "sys/plugins/catalog/{type}/{name*}";
        var pin = "sys/plugins/pins/{type}/{name}";
        var mount = "sys/(?<table>mounts|auth)/{path*}";
        return List.of(
                of("read sys/health", ANY_NODE_ANYBODY, ClusterRoutes::health),
                of("read sys/seal-status", ANY_NODE_ANYBODY, ClusterRoutes::sealStatus),
                of("read sys/leader", ANY_NODE_ANYBODY, ClusterRoutes::leader),
                of("read sys/replication/status", ANY_NODE_ANYBODY, ClusterRoutes::replication),
                of("read sys/ha-status", ACTIVE_ONLY, ClusterRoutes::haStatus),
                of("update sys/step-down", ACTIVE_ONLY, ClusterRoutes::stepDown),
                of(
                        "read sys/monitor",
                        STANDBYS_TOO,
                        call -> call.node().log().stream(call.request().socket())),
                of("read sys/metrics", STANDBYS_TOO, ClusterRoutes::metrics),
                of("read sys/storage/raft/configuration", STANDBYS_TOO, ClusterRoutes::members),
                of("read sys/storage/raft/autopilot/state", ACTIVE_ONLY, ClusterRoutes::autopilot),
                of("list sys/namespaces/?", ACTIVE_ONLY, ClusterRoutes::namespaces),
                of("update " + ReloadRoutes.PATH, STANDBYS_TOO, ReloadRoutes::reload),
                of("read " + ReloadRoutes.PATH + "/status", ACTIVE_ONLY, ReloadRoutes::status),
                of("read sys/plugins/catalog", STANDBYS_TOO, CatalogRoutes::overview),
                of("read " + row, STANDBYS_TOO, CatalogRoutes::one),
                of("update " + row, ACTIVE_ONLY, CatalogRoutes::register),
                of(
                        "update sys/plugins/catalog/{name}",
                        ACTIVE_ONLY,
                        CatalogRoutes::registerWithoutType),
                of("delete " + row, ACTIVE_ONLY, CatalogRoutes::deregister),
                of("read sys/plugins/pins", ACTIVE_ONLY, PinRoutes::list),
                of("read " + pin, ACTIVE_ONLY, PinRoutes::one),
                of("update " + pin, ACTIVE_ONLY, PinRoutes::set),
                of("delete " + pin, ACTIVE_ONLY, PinRoutes::remove),
                of("read sys/(?<table>mounts|auth)", STANDBYS_TOO, MountRoutes::table),
                of("update " + mount + "/tune", ACTIVE_ONLY, EnableRoutes::tune),
                of("read " + mount + "/tune", STANDBYS_TOO, MountRoutes::tuned),
                of("read " + mount, STANDBYS_TOO, MountRoutes::one),
                of("update " + mount, ACTIVE_AFTER_START, EnableRoutes::mount),
                of("delete " + mount, ACTIVE_ONLY, EnableRoutes::unmount),
                of("read sys/internal/ui/mounts", STANDBYS_TOO_ANYBODY, MountRoutes::visible),
                of("read auth/token/lookup-self", STANDBYS_TOO, TokenRoutes::lookup),
                of("update " + TokenRoutes.CAPABILITIES, STANDBYS_TOO, TokenRoutes::capabilities),
                of("(help|read|list) .*", STANDBYS_TOO, PluginRequests::answer),
                of("(update|delete) .*", ACTIVE_ONLY, PluginRequests::answer));
    }

    private Matcher matcher(ApiCall call) {
        return pattern.matcher(call.operation() + " " + call.path());
    }

    boolean fits(ApiCall call) {
        return matcher(call).matches();
    }

    boolean forAnybody() {
        return where == ANY_NODE_ANYBODY || where == STANDBYS_TOO_ANYBODY;
    }

    Answer answer(ApiCall call) throws InterruptedException {
        return action.answer(withParts(call));
    }

    ApiCall withParts(ApiCall call) {
        var parts = new HashMap<String, String>();
        var matcher = matcher(call);
        if (matcher.matches()) {
            pattern.namedGroups().keySet().forEach(name -> parts.put(name, matcher.group(name)));
        }
        return call.withParts(parts);
    }
}
