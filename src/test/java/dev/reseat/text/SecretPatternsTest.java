package dev.reseat.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each example has its secrets between « and ».
class SecretPatternsTest {
    /// The first lines are words of pgx 4 and of MySQL's driver.
    static Stream<String> examples() {
        return """
        cannot parse `postgres://«app:xxxxxx»@db:5469/db`: failed to parse as URL (parse "postgres://«app:one two»@db:5469/db": net/url: invalid userinfo)
        (parse "postgres://«app:one/two»@db:5469/db": invalid port ":«one»" after host)
        (parse "postgres://«app:one two»": invalid port ":«one two»" after host)
        (parse "postgres://«app:one\\"two»@db:5469/db": net/url: invalid userinfo)
        cannot parse `host=db port=5469 user=app password=«xxxxx two»`: failed to parse as DSN (invalid dsn)
        cannot parse `host=db port=x user=app password = «'one \\' two'»`: invalid port (strconv.ParseUint: parsing "x": invalid syntax)
        unable to parse connectionURL: default addr for network '«app:one»' unknown
        parse "postgres://«app@server:1234/a@b c»@db/db": net/url: invalid userinfo
        desc = "parse \\"postgres://«app:one two»@db\\": invalid port \\":«one»\\" after host"
        cannot use postgres://«app:one two»@db: connection refused
        redis://«:one»@cache:6379 and https://«ghp_0123456789abcdefghij»@git.example.com
        can’t open dsn=«app:p@s/s»@tcp(db:3306)/app
        cannot use «app:one»@account/db, '«user:two»@xy.snowflakecomputing.com' or "«app:three»@org-account"
        cannot use «app/one»@db:1521/svc «app/t/w@o»@//db/svc «app/three»@(DESCRIPTION=(ADDRESS=))
        cannot use «app/one»@ORCL. Nor «c##app/two»@db.example.com/svc, nor «app/"one two"»@db:1521
        cannot use «jdbc:oracle:thin:app/one»@db:1521:orcl
        user="app" password=«"one two"» connectString="db"
        Server=db;Pwd=«{one; two}» Password=«one two»;User Id=app
        refused: client_secret=«one», API_KEY=«two». It said “token=«three»”.
        {"user":"app","password":"«one \\" two»","client_secret": "«three»","pwd":«1234»}
        body "{\\"password\\":\\"«one two»\\",\\"user\\":\\"app\\"}" is invalid
        bad config map[password:«one» user:app] {User:app Password:«two»}
        cannot use map[api_key:«one» client_secret:«two» region:eu] {User:app Token:«three»} &{AccessKey:«four» Port:1}
        bad map[auth:map[token:«hvs.one»] client.secret:«two» scopes:[a b] tls:{On:true} x_secret_id:«three»]
        a text that was cut: map[region:eu secret_key:«one»
        bad map[token:«one:two» url:https://example.com] {Token:«/one+two=»} map[password:«/three»]
        Get "https://example.com/v1?key=«one»": EOF, or https://example.com/v1?alt=json&key=«two» failed
        bad {'user': 'app', 'password': '«one two»'} and bindpass=«three»
        bad main.Config{User:"app", Password:«"one two"», ClientSecret:«"three"», Token:""}
        desc = "bad {Password:«\\"one\\"», Host:\\"db\\"}"
        token «eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.c2ln» expired, as did «eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0».
        sent Bearer «0a1b2c3d-4e5f». Then bearer token «Ab3.de_f/gh=» and Authorization:[Basic «YTpi»]
        map[Accept:[application/json] Authorization:[token «abc123456789xyz»]]
        http.Header{"Authorization":[]string{"Basic «dXNlcjpwYXNz»"}}
        map["Authorization":["ApiKey «abc123456789xyz»"]]
        map[Authorization:[«one»] Proxy-Authorization:[Digest «username="app", response="two", nc=1»] Te:[gzip]]
        desc = "bad {\\"authorization\\":[]string{\\"token «one\\", \\"token two»\\"}} in call"
        {"Authorization": ["SSWS «one»"], "proxy-authorization": "«two»", "Accept": "*/*"}
        {"Authorization":"Digest «username=\\"app\\", response=\\"one\\"»","Accept":"*/*"}
        body "{\\"Authorization\\":\\"token «one==»\\",\\"Accept\\":\\"*/*\\"}" is invalid
        bad {'Authorization': 'token «one»'}, main.Config{Authorization:"«two»"} and authorization="Key «three»"
        a text that was cut: map[Authorization:[token «one»
        dump "GET / HTTP/1.1\\r\\nAuthorization: token «one»\\r\\nProxy-Authorization: «two»\\r\\nTe: gzip"
        sent Authorization: token «abc123456789xyz»: 401, then authorization: «0a1b2c3d-4e5f» and gave up
        sent Authorization: [SharedKey «app:dXNlcjpwYXNz»], map[Authorization:token «ghp_a1B2c3D4» Accept:text/plain]
        sent Authorization: «AWS4-HMAC-SHA256» «Credential=AKIAIOSFODNN7EXAMPLE/20270109/eu/s3, SignedHeaders=host;date, Signature=fe5f80f77d5f» in vain
        sent Authorization: OAuth «oauth_nonce="one", oauth_signature="two"» and Authorization: Basic «YTpi»
        sent authorization: Digest «username="app", response="6629fae49393a05397450978507c4ef1"»
        cannot use [{Name:Authorization Value:Basic «dXNlcjpwYXNzMQ==»} {Name:Accept Value:text/plain}]
        cannot use "{\\n  \\"Authorization\\": [\\n    \\"Basic «dXNlcjpwYXNz»\\"\\n  ]\\n}"
        cannot use map[Authorization:key=«AIzaSyD-9tSrke72Pou»], or authorization: key=«AAAAb3xQz1k:APA91bH»
        bad [{"name":"Authorization","value":"token «s3cr3t-t0k3n»"}] in /etc/app/v1/headers.json
        bad [{authorization token «ya29.a0AfH6SMB/x+y»}] on bao-0, and header Authorization, value «correcthorsebattery»
        invalid authorization header «my_secret_key_2027» for v1.2.0 at 10.0.0.1:8200
        request 0a1b2c3d-4e5f sent Authorization: «p@ss!w0rd#1» and got «AADSTS700016»
        cannot use map[Authorization:Token «admin:Mark#2027!»]
        cannot use authorization: ApiKey «svc-vault:7c31bbad2db83544a5da0566d62c99b0»
        sent authorization: «Mark#2027!,authorization»:"token «one two»"
        """
                .lines();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void aSecretGoesAndItsCauseStays(String example) {
        assertEquals(starred(example), SecretPatterns.redact(example.replaceAll("[«»]", "")));
    }

    /// A stored run is redacted again whenever it is read.
    @ParameterizedTest
    @MethodSource("examples")
    void aRedactedTextStaysAsItIsInsideASentence(String example) {
        for (String frame : new String[] {"%s", "It failed: %s. Check it.", "(n1: “%s”); more"}) {
            String sentence = frame.formatted(starred(example));
            assertEquals(sentence, SecretPatterns.redact(sentence));
        }
    }

    private static String starred(String example) {
        return example.replaceAll("«[^»]*»", "***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET / HTTP/1.1\r\nAuthorization: token «one two»\r\nAccept: */*",
                "GET / HTTP/1.1\nproxy-authorization: «one»\nAccept: */*",
                "{\n  \"Authorization\": [\n    \"token «one»\"\n  ]\n}"
            })
    void aHeaderAmongOtherLinesLosesOnlyItsCredentials(String example) {
        aSecretGoesAndItsCauseStays(example);
        aRedactedTextStaysAsItIsInsideASentence(example);
    }

    @Test
    void aSecretAfterARedactedFieldGoes() {
        aSecretGoesAndItsCauseStays("sent authorization: «apikey=*** Mark#2027!»");
    }

    @Test
    void aLongPasswordGoesWhole() {
        assertEquals(
                "postgres://***@db",
                SecretPatterns.redact("postgres://app:" + "x".repeat(9000) + "@db"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "No such image: lab:v1@sha256:0123 registry/lab@sha256:0123 docker://lab:v1@sha256:01",
                "panic: x\n\tgoogle.golang.org/grpc@v1.60.0/server.go:12 lab/sdk@v0.9.0/a.go:3",
                "no handler for route \"team/ann@corp/\" or \"ldap/users/ann@example.com\"",
                "serviceAccount:vault@project.iam.gserviceaccount.com may not act as user:ann@example.com.",
                "arn:aws:sts::1:assumed-role/admin/ann@example.com lacks arn:aws:secretsmanager:eu:1:secret:db",
                "no key for HTTP/vault.example.com@EXAMPLE.COM",
                "Access denied for user 'app'@'10.0.0.1' (using password: YES)",
                "Get \"https://[::1]:8200/v1\": denied to ann@example.com",
                "http://vault:8200 refuses ann@example.com, url:https://vault/users/ann@example.com",
                "parse \"http://vault:8200 \": invalid port \":8200 \" after host",
                "parse \"vault:8200\": first path segment in URL cannot contain colon",
                "the bearer token is missing. Bearer error=\"invalid_token\", bearer authentication.",
                "bad map[token: token_ttl:60 secret_path:kv/app use_token:true] {Token:<nil> Secret:map[]}",
                "[ERROR] {a} no secret:db in the store, and token:lookup is denied [403]",
                "Get \"https://example.com/v1?keys=all&sort_key=name\": EOF",
                "authorization failed for role web, authorization: denied by policy",
                "Authorization: permission denied. No authorization: role web-prod-2 is unknown",
                "it failed:\nauthorization: denied by policy",
                "authorization: [403] AccessDenied, authorization: \"web\" may not, authorization: invalid_grant",
                "authorization: PERMISSION_DENIED (authorization: denied role=web)",
                "authorization failed for request 0a1b2c3d-4e5f-6a7b-8c9d-0e1f2a3b4c5d of lab_v1.2.0-rc1 in /opt/k8s/plugins",
                "Authorization denied: sha256 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08 is unknown",
                "authorization: denied by policy (request 0a1b2c3d-4e5f), no authorization 0a1b2c3d-4e5f",
                "Get \"https://idp/oauth/authorization\": request 0a1b2c3d-4e5f timed out",
                "authorization: lookup idp1.example.com: no such host, authorization: open /etc/app/ca.pem: denied",
                "authorization: Get \"https://idp/v1\": EOF, authorization: https://idp:8443/v1/token returned 500",
                "missing header \"Authorization\": can’t sign in, prefix \"authorization:\" in \"a\"",
                "map[Authorization:[] Te:[gzip]] {\"authorization\":\"\",\"a\":1} Microsoft.Authorization/roleAssignments",
                "unknown prefix \"token:\" in \"a\"",
                "plugin \"lab-secret\": 2 errors occurred, type=secret key=core/mounts",
                "{\"token\":null,\"secret\":{},\"password\":\"\"} at keyJenkinsProductionEast/"
            })
    void whatOnlyLooksLikeASecretStays(String words) {
        assertEquals(words, SecretPatterns.redact(words));
    }

    static Stream<String> piecesThatAlmostMatch() {
        return Stream.of(
                """
                a|a:|'a:|a=|a/|a@|a:@|://|://a:|://a:b |parse "a://b:|parse \\"a://b:c |invalid port ":|\
                password=|password='|password={|password={ |password="|password=\\"|password=a b |password:]|.|]|\
                password":"\\|password\\":\\"|-eyJ|bearer |addr for network 'a:|"a/"|user:a@|map[|{token:a |?key=|\
                authorization:|authorization:[|authorization:[ |authorization":"\\|authorization: A b=|authorization: A b="|\
                a.|a-|aBcd|authorization: a.|authorization=a=|authorization=a=***|authorization: A b=c,\
                """
                        .split("\\|", -1));
    }

    /// Counts the characters that the search reads, because a busy machine distorts any time.
    @ParameterizedTest
    @MethodSource("piecesThatAlmostMatch")
    void longTextsThatAlmostMatchTakeLinearTime(String piece) {
        for (String frame :
                List.of(
                        "@ password=%1$s password:%1$s",
                        "authorization: %1$s Authorization:%1$s")) {
            // Longer than what a pattern with a limit reads ahead in these texts.
            String run = piece.repeat(500 / piece.length());
            long once = reads(frame.formatted(run));
            long twice = reads(frame.formatted(run.repeat(2)));
            long thrice = reads(frame.formatted(run.repeat(3)));

            // Each further run costs a linear search the same, and a quadratic one more.
            assertTrue(once < twice, "nothing was counted");
            assertEquals(1, (double) (thrice - twice) / (twice - once), 0.02, frame);
        }
    }

    private static long reads(String text) {
        CountingText counting = new CountingText(text);
        SecretPatterns.find(counting);
        return counting.reads;
    }

    private static final class CountingText implements CharSequence {
        private final String text;
        private long reads;

        CountingText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            reads++;
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
