package dev.reseat.client.tls;

import dev.reseat.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Says what a file is that a user has selected instead of a certificate or key.
final class WrongFile extends IOException {
    private static final long serialVersionUID = 1L;

    private static final String PKCS12 = "a PKCS#12 file";

    /// Names by the label of a block. The first match counts.
    private static final List<Map.Entry<String, String>> LABELS =
            List.of(
                    Map.entry("(OPEN)?SSH.*", "an SSH key"),
                    Map.entry("PGP.*", "a PGP text"),
                    Map.entry(".*PRIVATE KEY", "a private key"),
                    Map.entry(".*PUBLIC KEY", "a public key"),
                    Map.entry(".*REQUEST", "a request for a certificate"),
                    Map.entry("PKCS12", PKCS12),
                    Map.entry(".*CRL", "a list of revoked certificates"),
                    Map.entry(".*CERTIFICATE|PKCS7", "a certificate"));

    private static final byte[] KEYSTORE = {(byte) 0xFE, (byte) 0xED, (byte) 0xFE, (byte) 0xED};

    /// @param wanted such as *certificate*
    WrongFile(Path file, byte[] content, String wanted) {
        super(file + ": " + kind(file, content, wanted));
    }

    private static String kind(Path file, byte[] content, String wanted) {
        // Parameters of a key or a text of the user's own may come first.
        String kind =
                PemBlock.in(content).stream()
                        .map(b -> labelled(b.label()))
                        .filter(k -> !k.isEmpty())
                        .findFirst()
                        .orElseGet(() -> unlabelled(content));
        if (kind.equals("a " + wanted)) {
            return "the " + wanted + " is damaged or incomplete";
        }
        if (kind.equals(PKCS12) && !file.toString().matches("(?i).*[.](p12|pfx)")) {
            kind += ", which needs the ending .p12";
        }
        if (!kind.isEmpty()) {
            return "this is " + kind + ", not a " + wanted;
        }
        String none = "there is no " + wanted + " in this file";
        return TextFile.whole(TextFile.decode(content))
                ? none
                : none + "; if it is a text, save it in UTF-8";
    }

    private static String labelled(String label) {
        return LABELS.stream()
                .filter(l -> label.matches(l.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private static String unlabelled(byte[] content) {
        if (content.length == 0) {
            return "an empty file";
        }
        if (Arrays.mismatch(content, KEYSTORE) == KEYSTORE.length) {
            return "a Java keystore";
        }
        String text = TextFile.decode(content).strip();
        if (text.startsWith("<")) {
            return text.matches("(?is).*<(!doctype )?html.*") ? "a web page" : "an XML file";
        }
        if (text.startsWith("PuTTY-")) {
            return "a PuTTY key";
        }
        return text.isEmpty() ? "an empty file" : text.startsWith("ssh-") ? "an SSH key" : "";
    }
}
