package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.http.Handler;
import dev.reseat.practice.http.Request;
import dev.reseat.practice.state.ErrorEnvelope;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Leadership;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.Trait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/// Checks each request of a node before it reaches its route.
public final class RequestFilter implements Handler {
    private static final List<Route> ROUTES = Route.all();
    private static final Set<String> SEALED_TOO = Set.of("sys/health", "sys/seal-status");

    private static final Duration SLOW_ANSWER = Duration.ofMillis(400);

    private final Node node;

    public RequestFilter(Node node) {
        this.node = node;
    }

    @Override
    public Answer answer(Request request) throws InterruptedException {
        if (request.socket()
                .disconnectsWithin(node.has(Fault.SLOW) ? SLOW_ANSWER : Duration.ZERO)) {
            return Answer.NONE;
        }
        try {
            var call = parse(request);
            if (node.has(Fault.SEALED) && !SEALED_TOO.contains(call.path())) {
                throw new Refused(503, "Vault is sealed");
            }
            return answer(call);
        } catch (Refused refused) {
            return signed(refused.answer(), node);
        }
    }

    private Answer answer(ApiCall call) throws InterruptedException {
        var cluster = node.cluster();
        var route = ROUTES.stream().filter(r -> r.fits(call)).findFirst().orElseThrow();
        boolean reloads = ReloadRoutes.isReload(call);
        var executing = answersItself(call, route.where()) ? node : cluster.active();
        if (executing != node
                && route.where() == Route.Where.ACTIVE_AFTER_START
                && call.behaviour().has(Trait.STANDBYS_SHOW_THEIR_OWN)
                && !node.coreRestarts()) {
            checkToken(call);
            node.starter().abandon(EnableRoutes.start(route.withParts(call)));
        }
        if (reloads
                && executing.isActive()
                && cluster.leadership().due(Leadership.Moment.BEFORE_RELOAD)) {
            cluster.stepDown();
            call.request().socket().disconnectsWithin(Duration.ofMillis(700));
            executing = cluster.active();
        }
        if (executing != node
                && call.request().header("X-Vault-No-Request-Forwarding").isPresent()) {
            return signed(elsewhere(call.request()), node);
        }
        var answer = signed(execute(route, call.at(executing)), executing);
        if (reloads && cluster.leadership().due(Leadership.Moment.AFTER_RELOAD)) {
            cluster.stepDown();
        }
        return reloads && node.spend(Fault.LOSES_ANSWERS) ? Answer.NONE : answer;
    }

    /// Returns true if this node executes the request.
    private boolean answersItself(ApiCall call, Route.Where where) {
        return node.isActive()
                || where == Route.Where.ANY_NODE_ANYBODY
                || (where != Route.Where.ACTIVE_ONLY
                        && where != Route.Where.ACTIVE_AFTER_START
                        && call.behaviour().has(Trait.STANDBYS_ANSWER)
                        && !node.coreRestarts()
                        && !ReloadRoutes.reachesAll(call));
    }

    private static Answer execute(Route route, ApiCall call) throws InterruptedException {
        try {
            if (!route.forAnybody()) {
                checkToken(call);
            }
            return route.answer(call);
        } catch (Refused refused) {
            return refused.answer();
        }
    }

    private static void checkToken(ApiCall call) {
        var token = call.cluster().token();
        if (call.request().header("X-Vault-Token").filter(token.id()::equals).isEmpty()) {
            throw new Refused(403, "permission denied");
        }
        boolean changes = call.operation().equals("update") || call.operation().equals("delete");
        if (token.readOnly() && changes && !call.path().equals(TokenRoutes.CAPABILITIES)) {
            throw new Refused(403, ErrorEnvelope.around("permission denied"));
        }
    }

    /// Parses the request. Servers without namespaces ignore the header.
    private ApiCall parse(Request request) {
        if (!request.path().startsWith("/v1/")) {
            throw new Refused(404);
        }
        var cluster = node.cluster();
        var namespace =
                cluster.behaviour().has(Trait.NAMESPACES)
                        ? request.header("X-Vault-Namespace").orElse("")
                        : "";
        cluster.namespaces().mounts(namespace);
        return new ApiCall(
                node,
                request,
                operation(request),
                namespace,
                request.path().substring("/v1/".length()),
                body(request),
                Map.of());
    }

    /// Parses a JSON body. Returns an empty object if there is none.
    private static ObjectNode body(Request request) {
        return !request.body().isBlank()
                        && JsonAnswers.JSON.readTree(request.body()) instanceof ObjectNode fields
                ? fields
                : JsonAnswers.object();
    }

    private static String operation(Request request) {
        if (request.query("help").isPresent()) {
            return "help";
        }
        return switch (request.method()) {
            case "GET" -> request.query("list").isPresent() ? "list" : "read";
            case "POST" -> "update";
            case "DELETE" -> "delete";
            default -> throw new Refused(405);
        };
    }

    private Answer elsewhere(Request request) {
        return new Answer(
                307, Map.of("Location", node.cluster().active().address() + request.target()), "");
    }

    private static Answer signed(Answer answer, Node by) {
        return answer.status() == 0
                ? answer
                : answer.with("Cache-Control", "no-store")
                        .with("Strict-Transport-Security", "max-age=31536000; includeSubDomains")
                        .with("X-Vault-Hostname", by.name())
                        .with("X-Vault-Raft-Node-Id", by.name());
    }
}
