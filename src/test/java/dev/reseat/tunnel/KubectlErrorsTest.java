package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.tunnel.TunnelFailure.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubectlErrorsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    error dialing backend: dial tcp 10.0.0.5:10250: i/o timeout | NO_POD | can’t reach the kubelet
                    error dialing backend: remote error: tls: expired certificate | NO_POD | can’t reach the kubelet
                    error dialing backend: x509: certificate signed by unknown authority | NO_POD | can’t reach the kubelet
                    Unable to connect to the server: dial tcp 10.0.0.1:443: i/o timeout | UNREACHABLE | API server of eu doesn’t answer
                    getting credentials: exec: executable C:\\Program Files\\aws.exe not found | NO_PROGRAM | Program Files\\aws.exe, so install it or correct
                    getting credentials: exec: executable aws failed with exit code 127 | NO_PROGRAM | helper aws, so install it or add
                    getting credentials: exec: fork/exec /opt/aws: permission denied | NO_PROGRAM | /opt/aws (permission denied)
                    getting credentials: exec: fork/exec C:/aws.exe: Zugriff verweigert | NO_PROGRAM | C:/aws.exe (Zugriff verweigert)
                    error: unknown command "oidc-login" for "kubectl", getting credentials | NO_PROGRAM | helper oidc-login,
                    getting credentials: exec: executable aws failed with exit code 255 | LOGIN | has expired
                    """)
    void namesThePartThatFailed(String output, Kind kind, String words) {
        TunnelFailure failure = new KubectlErrors("eu", "vault", "get pods").explain(output);

        assertEquals(kind, failure.kind());
        assertTrue(failure.sentence().contains(words), failure::sentence);
    }
}
