package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.ErrorEnvelope;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Pins;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.Trait;
import tools.jackson.databind.node.ObjectNode;

final class PinRoutes {
    private PinRoutes() {}

    private static Pins pins(ApiCall call) {
        if (!call.behaviour().has(Trait.PINS)) {
            throw Refused.unsupportedPath();
        }
        return call.cluster().pins();
    }

    static Answer list(ApiCall call) {
        var data = JsonAnswers.object();
        var pinned = data.putArray("pinned_versions");
        pins(call).all().forEach(pin -> describe(pin, pinned.addObject()));
        return Replies.data(call, data);
    }

    static Answer one(ApiCall call) {
        var pin =
                pins(call)
                        .of(call.part("type"), call.part("name"))
                        .orElseThrow(() ->
                                new Refused(
                                        404,
                                        ErrorEnvelope.around("no pinned version for this plugin")));
        return Replies.data(call, describe(pin, JsonAnswers.object()));
    }

    private static ObjectNode describe(PluginId pin, ObjectNode row) {
        return row.put("name", pin.name()).put("type", pin.type()).put("version", pin.version());
    }

    static Answer set(ApiCall call) {
        var pins = pins(call);
        var version = call.text("version");
        if (version.isEmpty()) {
            throw new Refused(400, "missing plugin version");
        }
        var id =
                new PluginId(
                        call.part("type"),
                        call.part("name"),
                        version.startsWith("v") ? version : "v" + version);
        if (call.cluster().catalog().find(id.type(), id.name(), id.version()).isEmpty()) {
            throw new Refused(
                    400,
                    "plugin not found in the catalog; %s plugin \"%s\" version %s does not exist"
                            .formatted(id.type(), id.name(), id.version()));
        }
        pins.set(id);
        return Replies.empty(call);
    }

    static Answer remove(ApiCall call) {
        pins(call).remove(call.part("type"), call.part("name"));
        return Replies.empty(call);
    }
}
