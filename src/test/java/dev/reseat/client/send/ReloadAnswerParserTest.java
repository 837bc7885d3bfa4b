package dev.reseat.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.Reloads;
import dev.reseat.client.http.SendState;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.PlannedRequest;
import java.util.List;
import okhttp3.Headers;
import okio.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Answers that were never recorded: proxies, other programs, Enterprise, and texts that only look like a refusal.
class ReloadAnswerParserTest {
    private static final PlannedRequest BY_MOUNTS = Reloads.wire("{\"mounts\":[\"kv/\"]}");
    private static final PlannedRequest BY_NAME = Reloads.wire("{\"plugin\":\"kv\"}");

    @Test
    void aRequestIdAloneIsNotTheServersSuccess() {
        assertInstanceOf(Answer.Lost.class, answer(BY_MOUNTS, 200, "{\"request_id\":\"k\"}"));
    }

    @Test
    void anAgentThatGivesUpHasLostTheAnswerOfAReloadThatProbablyFailed() {
        Answer answer =
                answer(
                        BY_MOUNTS,
                        500,
                        "{\"errors\":[\"failed to get the response: context deadline exceeded\"]}");

        assertTrue(assertInstanceOf(Answer.Lost.class, answer).suspect());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "403 | fork/exec /plugins/docs: permission denied",
                "403 | error verifying checksum: open /plugins/docs: permission denied",
                "500 | 2 errors occurred:\\n\\t* no region\\n\\t* no key"
            })
    void ofARegistrationWithoutATypeOnlyTheLastErrorCounts(int status, String last) {
        String asDatabase =
                "failed to load plugin as database v%d: Unrecognized remote plugin message: \\nNo lines\\n";
        String body =
                "{\"errors\":[\"3 errors occurred:\\n\\t* %s\\n\\t* %s\\n\\t* %s\\n\\n\"]}"
                        .formatted(asDatabase.formatted(5), asDatabase.formatted(4), last);

        Answer.Failed failed = assertInstanceOf(Answer.Failed.class, answer(BY_NAME, status, body));

        assertEquals(List.of(new Answer.Item("", last.translateEscapes())), failed.items());
    }

    @Test
    void aControlGroupHoldsTheRequestAndOnlyTheAccessorIsKept() {
        Answer.Refused held =
                assertInstanceOf(
                        Answer.Refused.class,
                        answer(
                                BY_MOUNTS,
                                200,
                                "{\"request_id\":\"\",\"lease_id\":\"\",\"data\":null,\"wrap_info\":{\"token\":\"wrapping-secret\",\"accessor\":\"lpqSrw\"}}"));
        assertTrue(held.held() && held.words().contains("lpqSrw"), held::toString);
        assertEquals(-1, held.toString().indexOf("wrapping-secret"));
        assertInstanceOf(
                Answer.Done.class,
                answer(
                        BY_MOUNTS,
                        200,
                        "{\"request_id\":\"r\",\"lease_id\":\"\",\"wrap_info\":null}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | <html>Sign in</html>",
                "200 | {\"hello\":1}",
                "200 | ''",
                "202 | []",
                "400 | <html>Bad Request</html>",
                "400 | {\"errors\":[]}",
                "400 | {\"error\":\"no\"}",
                "401 | {\"errors\":[\"no\"]}",
                "403 | <html>Forbidden</html>",
                "403 | {\"errors\":[\"who are you\"]}",
                "404 | {\"errors\":[]}",
                "408 | {\"errors\":[\"request timeout\"]}",
                "413 | <html>Too Large</html>",
                "429 | {\"errors\":[]}",
                "500 | ''",
                "500 | {\"errors\":[\"error during forwarding RPC request\"]}",
                "502 | {\"errors\":[\"upstream\"]}",
                "503 | {\"errors\":[\"overloaded\"]}",
                "503 | <html>Service Unavailable</html>",
                "504 | <html>Gateway Time-out</html>",
                "302 | ''"
            })
    void provesNothing(int status, String body) {
        assertInstanceOf(Answer.Lost.class, answer(BY_MOUNTS, status, body));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "403 | permission denied",
                "403 | 1 error occurred:~* permission denied~",
                "403 | 2 errors occurred:~* permission denied~* invalid token~",
                "412 | missing \"X-Vault-Request\" header",
                "413 | http: request body too large",
                "429 | lease count quota exceeded",
                "503 | namespace is sealed",
                "400 | path disabled in replication DR secondary mode"
            })
    void provesThatNothingRan(int status, String text) {
        assertInstanceOf(Answer.Refused.class, answer(BY_MOUNTS, status, errors(text)));
    }

    @Test
    void aRefusedTokenIsToldTheRightThatThisRequestNeeds() {
        PlannedRequest tune = new PlannedRequest("POST", "/v1/sys/mounts/kv/tune", List.of(), "{}");

        Answer.Refused refused =
                assertInstanceOf(
                        Answer.Refused.class, answer(tune, 403, errors("permission denied")));

        assertTrue(refused.proof().endsWith("lacks update on sys/mounts/kv/tune"), refused::proof);
    }

    /// Vault from 1.19 gives the status of a refusal to some texts of plugins.
    @ParameterizedTest
    @CsvSource({
        "400, invalid request",
        "403, permission denied",
        "404, unsupported path",
        "503, Vault is sealed"
    })
    void anAnswerThatNamesMountsIsAReportWhateverItsStatus(int status, String words) {
        String text = "1 error occurred:~* cannot reload plugin on \"kv/\": " + words + "~";

        Answer.Failed failed =
                assertInstanceOf(Answer.Failed.class, answer(BY_MOUNTS, status, errors(text)));

        assertEquals(status, failed.status());
        assertEquals(List.of(new Answer.Item("kv/", words)), failed.items());
    }

    /// By name, servers return plugin errors unframed. A plugin that can't read its configuration has stopped serving.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "error parsing JSON of the role: unexpected end",
                "failed to decode JSON input: unexpected EOF",
                "Field validation failed: the region is missing"
            })
    void aPluginsOwnWordsByNameDoNotPassForARefusedRequest(String words) {
        assertInstanceOf(Answer.Failed.class, answer(BY_NAME, 400, errors(words)));
        assertInstanceOf(Answer.Refused.class, answer(BY_MOUNTS, 400, errors(words)));
    }

    @Test
    void aMissingRowIsARefusalByNameOnly() {
        String quoted = errors("plugin not found in the catalog: \"kv\"");

        assertInstanceOf(Answer.Refused.class, answer(BY_NAME, 400, quoted));
        assertInstanceOf(Answer.Failed.class, answer(BY_MOUNTS, 400, quoted));
        // The row of the configured version is missing, but the old process has already been
        // stopped.
        String row = errors("plugin not found in the catalog: kv, version=v1.0.0");
        assertInstanceOf(Answer.Failed.class, answer(BY_NAME, 400, row));
        assertInstanceOf(Answer.Failed.class, answer(BY_NAME, 500, quoted));
    }

    @Test
    void whatAPluginSaysIsNoRefusal() {
        String text =
                "1 error occurred:~* cannot reload plugin on \"kv/\": fork/exec /p/kv: permission denied~";

        Answer.Failed failed =
                assertInstanceOf(Answer.Failed.class, answer(BY_MOUNTS, 500, errors(text)));

        assertEquals(
                List.of(new Answer.Item("kv/", "fork/exec /p/kv: permission denied")),
                failed.items());
    }

    @Test
    void wordsLoseOnlyTheFrameAroundASingleError() {
        Answer.Failed failed =
                assertInstanceOf(
                        Answer.Failed.class,
                        answer(
                                BY_MOUNTS,
                                500,
                                errors(
                                        "1 error occurred:~* cannot fetch mount entry on \"nowhere/\"~")));

        assertEquals("cannot fetch mount entry on \"nowhere/\"", failed.words());
        assertEquals(500, failed.status());
    }

    @Test
    void tokensInAnAnswerAreBlanked() {
        String other = "hvs.CAESIJ3hTn0vZ2pQw8sR7kXyVbNmLcDfGhJk";
        String text = "plugin said: s.mine, then " + other;

        assertEquals(
                "plugin said: ***, then ***",
                assertInstanceOf(Answer.Failed.class, answer(BY_MOUNTS, 500, errors(text)))
                        .words());
        assertEquals(
                List.of("seen ***"),
                assertInstanceOf(
                                Answer.Done.class,
                                answer(
                                        BY_MOUNTS,
                                        200,
                                        "{\"request_id\":\"r\",\"lease_id\":\"\",\"warnings\":[\"seen s.mine\"]}"))
                        .warnings());
    }

    /// `root` is the usual token of a development server and occurs in many answers. The second mount shows its new build,
    /// so only its name in the error proves the failure.
    @Test
    void aTokenThatIsAWordOfTheServersHidesNoEvidence() {
        String refusal = errors("operation only available in root namespace");
        Answer.Refused refused =
                assertInstanceOf(Answer.Refused.class, answer("root", BY_MOUNTS, 400, refusal));
        assertEquals("operation only available in *** namespace", refused.words());

        String failure =
                errors("1 error occurred:~* cannot reload plugin on \"root-ca/\": no root~");
        Answer.Failed failed =
                assertInstanceOf(Answer.Failed.class, answer("root", BY_MOUNTS, 400, failure));
        assertEquals(List.of(new Answer.Item("root-ca/", "no ***")), failed.items());
    }

    @Test
    void aTokenIsBlankedHoweverJsonSpellsIt() {
        Answer failed = answer("dev&root", BY_MOUNTS, 500, errors("saw dev\\u0026root"));

        assertEquals("saw ***", assertInstanceOf(Answer.Failed.class, failed).words());
    }

    @ParameterizedTest
    @CsvSource({
        "https://admin:pw@bao-1:8200/v1/sys/plugins/reload/backend, https://bao-1:8200",
        "https://login.example.com/start?token=s.mine&to=%2Fv1%2F, https://login.example.com/start",
        "https://bao-1:8200/s.mine/v1/x#s.mine, https://bao-1:8200/***",
        "/ui/, /ui"
    })
    void ofARedirectOnlyThePlaceIsKept(String location, String kept) {
        SendState sent = new SendState(new TokenRedactor(new Token("s.mine")));
        sent.begin();
        sent.answered(307, Headers.of("Location", location), ByteString.EMPTY);

        Answer answer = ReloadAnswerParser.of(BY_MOUNTS, sent, null);

        assertEquals(kept, assertInstanceOf(Answer.Refused.class, answer).words());
    }

    @Test
    void aSuccessWithoutABodyHasNoIds() {
        assertEquals(new Answer.Done(204, "", "", List.of()), answer(BY_MOUNTS, 204, ""));
    }

    @Test
    void aWrappedAnswerWithoutAnAccessorProvesNothing() {
        String wrapped =
                "{\"request_id\":\"\",\"lease_id\":\"\",\"data\":null,\"wrap_info\":{\"token\":\"s.x\"},\"warnings\":null}";

        assertInstanceOf(Answer.Lost.class, answer(BY_MOUNTS, 200, wrapped));
    }

    /// A tilde stands for the line break and tab of a server's list.
    private static String errors(String text) {
        String json =
                text.replace("\"", "\\\"").replaceAll("~$", "\\\\n\\\\n").replace("~", "\\n\\t");
        return "{\"errors\":[\"" + json + "\"]}";
    }

    private static Answer answer(PlannedRequest wire, int status, String body) {
        return answer("s.mine", wire, status, body);
    }

    private static Answer answer(String token, PlannedRequest wire, int status, String body) {
        SendState sent = new SendState(new TokenRedactor(new Token(token)));
        sent.begin();
        sent.answered(status, Headers.of(), ByteString.encodeUtf8(body));
        return ReloadAnswerParser.of(wire, sent, null);
    }
}
