package dev.reseat.client.send;

import dev.reseat.client.http.AnswerForm;
import dev.reseat.client.http.ConnectionErrors;
import dev.reseat.client.http.ErrorBody;
import dev.reseat.client.http.FailureParser;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.SendOnceInterceptor;
import dev.reseat.client.http.SendState;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.text.OneLine;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Decides what a reload's answer proves. It is *refused* only if [RefusalAnswers] lists it, *failed* only if the server itself
/// reports errors, and otherwise *lost*.
final class ReloadAnswerParser {
    private ReloadAnswerParser() {}

    /// @param trouble the exception of the connection; null if there was none
    static Answer of(PlannedRequest wire, SendState sent, @Nullable IOException trouble) {
        Optional<SendState.Whole> answer = sent.answer();
        if (answer.isPresent()) {
            return of(wire, answer.get(), sent.redactor());
        }
        String words =
                trouble == null ? "no answer" : ConnectionErrors.words(trouble, sent.redactor());
        if (!sent.mayHaveLeft()) {
            return new Answer.Refused(0, words, "no connection was made, so nothing was sent");
        }
        return new Answer.Lost(words);
    }

    private static Answer of(PlannedRequest wire, SendState.Whole answer, TokenRedactor redactor) {
        int status = answer.status();
        if (answer.cut()) {
            return new Answer.Lost(
                    "status "
                            + status
                            + " came with more than "
                            + SendOnceInterceptor.LARGEST_STORED / (1024 * 1024)
                            + " MiB, which no server says of a reload");
        }
        if (status == 301 || status == 307) {
            String to =
                    redactor.withoutLaunchValues()
                            .fit(FailureParser.pointedTo(answer.headers().get("Location")));
            return new Answer.Refused(
                    status, to, "the server pointed elsewhere, and nothing was sent there");
        }
        if (status == 204 && answer.body().size() == 0) {
            return new Answer.Done(status, "", "", List.of());
        }
        JsonNode json = ReadResponse.exact(answer.body());
        boolean success = status == 200 || status == 202 || status == 204;
        // The server answers a reload in no other form.
        if (AnswerForm.of(json) != (success ? AnswerForm.ENVELOPE : AnswerForm.ERRORS)) {
            return new Answer.Lost(
                    "status " + status + " came from something other than the server");
        }
        if (success) {
            return done(status, json, redactor);
        }
        ErrorBody errors = ErrorBody.of(answer.body(), redactor);
        if (errors.text().startsWith(Answer.Lost.AGENT_GAVE_UP)) {
            return new Answer.Lost(
                    "an agent or proxy in between gave up (" + OneLine.of(errors.words()) + ")");
        }
        String start = ErrorItems.ofUntyped(errors.text()).map(redactor::fit).orElse(null);
        if (start != null) {
            // A file that may not be executed gives 403, which is no denial.
            return new Answer.Failed(status, start, List.of(new Answer.Item("", start)));
        }
        List<Answer.Item> items = ErrorItems.of(errors.text(), redactor);
        if (!items.isEmpty()) {
            // From Vault 1.19 the status follows the text of a plugin, so it can be any.
            return new Answer.Failed(status, errors.words(), items);
        }
        Optional<String> proof = RefusalAnswers.proof(wire, status, errors);
        if (proof.isPresent()) {
            return new Answer.Refused(status, errors.words(), proof.get());
        }
        // A standby had forwarded the request when the connection between the nodes broke.
        boolean reported = (status == 400 || status == 500) && !errors.bare().isEmpty();
        if (!reported || errors.has("error during forwarding RPC request")) {
            return new Answer.Lost(("status " + status + ": " + errors.words()).strip());
        }
        return new Answer.Failed(status, errors.words(), List.of());
    }

    private static Answer done(int status, JsonNode json, TokenRedactor redactor) {
        if (json.path("wrap_info").isObject()) {
            // The wrapping token beside it is a secret, which could run the request later.
            String accessor = redactor.fit(json.path("wrap_info").path("accessor").asString(""));
            return accessor.isEmpty()
                    ? new Answer.Lost("the answer is wrapped, so it doesn’t tell what happened")
                    : new Answer.Refused(
                            200,
                            "a control group holds the request for approval, with the accessor "
                                    + accessor,
                            "it is held for approval, with the accessor " + accessor);
        }
        List<String> warnings =
                ReadResponse.texts(json.path("warnings")).stream().map(redactor::fit).toList();
        return new Answer.Done(
                status,
                redactor.fit(json.path("request_id").asString("")),
                redactor.fit(json.path("data").path("reload_id").asString("")),
                warnings);
    }
}
