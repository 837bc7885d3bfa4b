package dev.reseat.ui.details;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The server's JSON as shown.
///
/// @param json all readable answers; if there are several, each below its request
/// @param said messages about requests, redacted fields and missing rights
record RawText(String json, List<String> said) {
    static RawText of(List<RawJson> answers) {
        List<String> said = new ArrayList<>();
        if (answers.stream().anyMatch(RawJson::declarative)) {
            said.add(Messages.text("details.declarative"));
        }
        List<RawJson> known =
                answers.stream().filter(v -> v.json() instanceof Part.Known<String>).toList();
        if (known.size() == 1) {
            said.add(known.getFirst().asked());
        }
        for (RawJson v : answers) {
            if (v.json() instanceof Part.Unreadable<String> u) {
                said.add(
                        Messages.text(
                                "details.raw.unreadable",
                                v.asked(),
                                u.why().brief(),
                                u.why().advice()));
            }
            if (!v.withheld().isEmpty()) {
                said.add(Messages.text("details.raw.withheld", String.join(", ", v.withheld())));
            }
        }
        if (answers.isEmpty()) {
            said.add(Messages.text("details.raw.nothing"));
        }
        String json =
                known.stream()
                        .map(v ->
                                (known.size() > 1 ? v.asked() + "\n" : "")
                                        + v.json().known().orElse(""))
                        .collect(Collectors.joining("\n\n"));
        return new RawText(json, List.copyOf(said));
    }
}
