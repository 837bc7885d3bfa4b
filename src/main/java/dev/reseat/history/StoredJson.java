package dev.reseat.history;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Remark;
import dev.reseat.reload.Reporting;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.traits.ServerTraits;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Converts plans and events to JSON, the same on disk and in an export. The annotations are on mix-ins here, so that the
/// types don't depend on the format. A missing field is an error, except for those that older plans don't have.
///
/// The JSON can't contain a token. No type in [ReloadPlan] or [ReloadEvent] holds a `Token`, which a test checks, and a
/// `PlannedRequest` has no token header.
final class StoredJson {
    /// The sealed types whose cases [JsonTypeNames#FIELD] distinguishes.
    static final List<Class<?>> SEALED =
            List.of(
                    ReloadEvent.class,
                    Answer.class,
                    Probe.class,
                    TestResult.class,
                    ExpectedBuild.class,
                    ReloadTarget.class,
                    Step.class);

    private static final String CHOICE = "choice";

    /// The name under which releases up to 0.9.8 stored the [#CHOICE] of a move.
    private static final String MOVE = "move";

    private static final List<String> GROWN =
            List.of(
                    JsonTypeNames.SURVEYED,
                    JsonTypeNames.REPORTED,
                    JsonTypeNames.TAKEN_OVER,
                    JsonTypeNames.CHECKED_AGAIN,
                    JsonTypeNames.CLOSED,
                    JsonTypeNames.NOT_READ,
                    JsonTypeNames.STOPPED,
                    JsonTypeNames.CANNOT_TELL,
                    JsonTypeNames.UNCLEAR,
                    JsonTypeNames.FAILS);

    private static final JsonMapper MAPPER = mapper();

    /// Fields of a plan's parts that older plans lack, with the values that this means. A field with that value is omitted.
    private static final JsonNode USUAL =
            MAPPER.readTree(
                    """
                    {
                      "origin": {"cluster": "", "unlisted": "", "by": "", "note": "", "kubernetes": null, "clusterId": "", "bastion": "", "nodeAddresses": [], "continues": []},
                      "choice": {"nodes": [], "version": null, "byBatch": false, "pinning": "KEEP", "earlier": [], "globalForSilence": false},
                      "mounts": {"accessor": "", "pinned": "", "overridesPin": false, "testRead": null},
                      "nodes": {"needsRestart": false, "sharing": 0, "standsFor": ""},
                      "steps": {"pin": false},
                      "connections": {"failed": false, "rival": null, "engineAccessor": ""},
                      "checks": {"fails": false, "rehearsal": null, "command": "", "code": "OTHER", "nodes": []}
                    }
                    """);

    private StoredJson() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = JsonTypeNames.FIELD)
    private interface ByKind {}

    /// Writes a record with one component as plain text. The parameter has the name that Jackson expects.
    @SuppressWarnings("UnusedVariable")
    private abstract static class ValueText {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        ValueText(String value) {}

        @JsonValue
        abstract String value();
    }

    @SuppressWarnings("UnusedVariable")
    private abstract static class PathText {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        PathText(String path) {}

        @JsonValue
        abstract String path();
    }

    @SuppressWarnings("UnusedMethod")
    private interface IfActive {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        NodeAddress asked();
    }

    /// Omits a field as long as it says nothing. Older journals lack it too.
    @SuppressWarnings("UnusedMethod")
    private interface IfAny {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> impaired();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        ReloadEvent.Poll poll();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String runtime();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> silent();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<ReloadEvent.DownMount> halfStarted();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        Verdict.Detail detail();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Remark> remarks();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        Object code();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        boolean limited();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        boolean forwarded();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        boolean denied();

        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = SaysNothing.class)
        boolean unchanged();
    }

    /// Jackson omits the values that equal this.
    static final class SaysNothing {
        @Override
        public boolean equals(@Nullable Object other) {
            return other == Verdict.Detail.NONE
                    || other == Stop.Code.OTHER
                    || other == ReloadEvent.Trouble.OTHER
                    || Objects.equals(other, false)
                    || other instanceof SaysNothing;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private static JsonMapper mapper() {
        JsonMapper.Builder builder =
                JsonMapper.builder()
                        // Store record components only. Methods such as isAuth() are computed.
                        .changeDefaultVisibility(
                                v -> v.withVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE))
                        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                        .disable(
                                EnumFeature.WRITE_ENUMS_USING_TO_STRING,
                                EnumFeature.READ_ENUMS_USING_TO_STRING)
                        .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                        .addModule(RedactedWords.module())
                        .registerSubtypes(JsonTypeNames.ALL.toArray(NamedType[]::new));
        SEALED.forEach(type -> builder.addMixIn(type, ByKind.class));
        return builder.addMixIn(RunId.class, ValueText.class)
                .addMixIn(MountPath.class, ValueText.class)
                .addMixIn(NodeAddress.class, ValueText.class)
                .addMixIn(Namespace.class, PathText.class)
                .addMixIn(TestRead.class, PathText.class)
                .addMixIn(ReloadEvent.TakenOver.class, IfActive.class)
                .addMixIn(ReloadEvent.CheckedAgain.class, IfAny.class)
                .addMixIn(ReloadEvent.Surveyed.class, IfAny.class)
                .addMixIn(ReloadEvent.Reported.class, IfAny.class)
                .addMixIn(Verdict.class, IfAny.class)
                .addMixIn(ReloadTarget.CatalogEntry.class, IfAny.class)
                .addMixIn(ReloadEvent.NotRead.class, IfAny.class)
                .addMixIn(ReloadEvent.Stopped.class, IfAny.class)
                .addMixIn(Probe.CannotTell.class, IfAny.class)
                .addMixIn(TestResult.Unclear.class, IfAny.class)
                .addMixIn(TestResult.Fails.class, IfAny.class)
                .build();
    }

    /// The mapper, for reports that build a larger document.
    static JsonMapper plain() {
        return MAPPER;
    }

    /// Converts a plan for an export.
    static ObjectNode tree(ReloadPlan plan) {
        ObjectNode json = MAPPER.valueToTree(plan);
        eachUsual(
                json,
                (part, field, usual) -> {
                    if (usual.equals(part.get(field))) {
                        part.remove(field);
                    }
                });
        return json;
    }

    private interface Usual {
        void of(ObjectNode part, String field, JsonNode usual);
    }

    private static void eachUsual(JsonNode plan, Usual change) {
        if (plan instanceof ObjectNode whole) {
            change.of(whole, "connections", MAPPER.createArrayNode());
            change.of(whole, "reporting", MAPPER.valueToTree(Reporting.NONE));
            change.of(whole, "processes", MAPPER.createArrayNode());
            change.of(whole, "followers", MAPPER.createArrayNode());
            for (JsonNode mounts :
                    List.of(plan.path("mounts"), plan.path(CHOICE).path("earlier"))) {
                for (JsonNode mount : mounts) {
                    if (mount instanceof ObjectNode planned) {
                        change.of(planned, "rival", MAPPER.nullNode());
                    }
                }
            }
        }
        for (JsonNode run : plan.path("origin").path("continues")) {
            if (run instanceof ObjectNode earlier) {
                change.of(earlier, "deniedReads", MAPPER.createArrayNode());
                change.of(earlier, "excusedReads", MAPPER.createArrayNode());
            }
        }
        JsonNode target = plan.path(CHOICE).path("target");
        if (target instanceof ObjectNode move && move.has("connections")) {
            for (JsonNode earlier : move.path("earlier")) {
                if (earlier instanceof ObjectNode connection) {
                    change.of(connection, "failed", move.booleanNode(false));
                    change.of(connection, "rival", move.nullNode());
                    change.of(connection, "engineAccessor", move.stringNode(""));
                }
            }
            change.of(move, "leftOut", MAPPER.createArrayNode());
            change.of(move, "earlier", MAPPER.createArrayNode());
            change.of(move, "back", move.booleanNode(false));
        }
        USUAL.forEachEntry((name, fields) -> {
            JsonNode parts = plan.path(name);
            for (JsonNode part : parts.isArray() ? parts : List.of(parts)) {
                if (part instanceof ObjectNode object) {
                    fields.forEachEntry((field, usual) -> change.of(object, field, usual));
                }
            }
        });
    }

    static String of(ReloadPlan plan) {
        return tree(plan).toString();
    }

    static String of(ReloadEvent event) {
        return MAPPER.writeValueAsString(event);
    }

    /// Parses a plan.
    ///
    /// @throws tools.jackson.core.JacksonException if it is invalid
    static ReloadPlan plan(String json) {
        JsonNode plan = MAPPER.readTree(json);
        if (plan instanceof ObjectNode object && object.has(MOVE)) {
            object.set(CHOICE, object.remove(MOVE));
        }
        nodes(plan);
        located(plan);
        if (plan.path(CHOICE).path("target") instanceof ObjectNode entry && entry.has("image")) {
            entry.putIfAbsent("runtime", entry.stringNode(""));
            entry.putIfAbsent("unchanged", entry.booleanNode(false));
        }
        plan.path("nodes").forEach(OldSentences::completeNode);
        plan.path("checks").forEach(check -> otherIfUnknown(check, "code", Check.Code.values()));
        eachUsual(
                plan,
                (part, field, usual) -> {
                    if (!part.has(field)) {
                        part.set(field, usual);
                    }
                });
        if (plan.path("origin").path("traits") instanceof ObjectNode traits) {
            ObjectNode hazards = MAPPER.valueToTree(ServerTraits.Hazards.NONE);
            if (traits.path("hazards") instanceof ObjectNode known) {
                hazards.setAll(known);
            }
            traits.set("hazards", hazards);
        }
        return MAPPER.treeToValue(plan, ReloadPlan.class);
    }

    /// Replaces a code that is missing or of a newer release. Each kind of code has the constant `OTHER`.
    private static void otherIfUnknown(JsonNode part, String field, Enum<?>[] known) {
        String name = part.path(field).asString("");
        if (part instanceof ObjectNode object
                && Arrays.stream(known).noneMatch(code -> code.name().equals(name))) {
            object.put(field, "OTHER");
        }
    }

    /// Older plans choose at most one node, and each of their steps concerns all of the plan's nodes.
    private static void nodes(JsonNode plan) {
        if (plan.path("choice") instanceof ObjectNode choice && !choice.has("nodes")) {
            ArrayNode nodes = choice.putArray("nodes");
            JsonNode one = choice.remove("node");
            if (one != null) {
                nodes.add(one);
            }
        }
        int count = plan.path("nodes").size();
        for (JsonNode step : plan.path("steps")) {
            if (step instanceof ObjectNode object && !object.has("nodes")) {
                ArrayNode nodes = object.putArray("nodes");
                IntStream.range(0, count).forEach(nodes::add);
            }
        }
    }

    /// Converts interrupted mounts of older plans, which only have a path in their own namespace.
    private static void located(JsonNode plan) {
        if (plan.path("interrupted") instanceof ArrayNode mounts) {
            for (int i = 0; i < mounts.size(); i++) {
                if (mounts.get(i).isString()) {
                    ObjectNode located = MAPPER.createObjectNode();
                    located.set("namespace", plan.path("origin").path("namespace"));
                    located.set("path", mounts.get(i));
                    mounts.set(i, located);
                }
            }
        }
    }

    /// Parses an event.
    ///
    /// @throws tools.jackson.core.JacksonException if it is invalid
    static ReloadEvent event(String json) {
        // Only these have fields that older journals lack. A tree would slow down all others.
        if (GROWN.stream().noneMatch(json::contains)) {
            return MAPPER.readValue(json, ReloadEvent.class);
        }
        JsonNode event = MAPPER.readTree(json);
        if (event instanceof ObjectNode object) {
            complete(object);
        }
        return MAPPER.treeToValue(event, ReloadEvent.class);
    }

    private static void complete(ObjectNode event) {
        switch (event.path(JsonTypeNames.FIELD).asString("")) {
            case JsonTypeNames.TAKEN_OVER -> event.putIfAbsent("asked", event.nullNode());
            case JsonTypeNames.REPORTED -> event.putIfAbsent("poll", event.nullNode());
            case JsonTypeNames.SURVEYED -> {
                event.putIfAbsent("silent", event.arrayNode());
                event.putIfAbsent("halfStarted", event.arrayNode());
            }
            case JsonTypeNames.CHECKED_AGAIN -> event.putIfAbsent("impaired", event.arrayNode());
            case JsonTypeNames.NOT_READ -> {
                String found = OldSentences.trouble(event.path("why").asString("")).name();
                event.putIfAbsent("code", event.stringNode(found));
                otherIfUnknown(event, "code", ReloadEvent.Trouble.values());
            }
            case JsonTypeNames.STOPPED -> otherIfUnknown(event, "code", Stop.Code.values());
            case JsonTypeNames.CANNOT_TELL ->
                    event.putIfAbsent("limited", event.booleanNode(false));
            case JsonTypeNames.UNCLEAR -> {
                event.putIfAbsent("limited", event.booleanNode(false));
                event.putIfAbsent("forwarded", event.booleanNode(false));
            }
            case JsonTypeNames.FAILS -> event.putIfAbsent("denied", event.booleanNode(false));
            case JsonTypeNames.CLOSED -> {
                if (event.path("verdict") instanceof ObjectNode verdict) {
                    completeVerdict(verdict);
                }
            }
            default -> {
                for (String field : List.of("probe", "result")) {
                    if (event.path(field) instanceof ObjectNode result) {
                        complete(result);
                    }
                }
            }
        }
    }

    private static void completeVerdict(ObjectNode verdict) {
        Verdict.Detail found =
                OldSentences.detail(
                        verdict.path("word").asString(""), verdict.path("sentence").asString(""));
        verdict.putIfAbsent("detail", verdict.stringNode(found.name()));
        verdict.putIfAbsent("remarks", verdict.arrayNode());
        verdict.path("remarks").forEach(r -> otherIfUnknown(r, "topic", Remark.Topic.values()));
    }
}
