package dev.reseat.client.tls;

import dev.reseat.text.TextFile;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A block of a PEM text.
///
/// @param content all between its first and its last line
record PemBlock(String label, String content) {
    /// Matches the first and last line of a block. Word processors and chats replace the dashes.
    private static final Pattern LINE =
            Pattern.compile("\\p{Pd} ?(BEGIN|END) ([A-Z0-9 ]+?) ?\\p{Pd}++");

    /// Matches line breaks, which JSON has as `\n`, where the n isn't part of the Base64.
    private static final String BREAKS = "(?:\\s|\\\\++[nr])++";

    private static final String BASE64 = "[A-Za-z0-9+/]";
    private static final int SHORTEST_LINE = 40;
    private static final String LONG = BASE64 + "{" + SHORTEST_LINE + ",}+";

    /// Matches a file in Base64, as Kubernetes and the servers' `…_BYTES` have it, with or without line breaks. Possessive, because
    /// thousands of lines would overflow the stack otherwise.
    private static final Pattern ENCODED =
            Pattern.compile(
                    "%1$s(?:%2$s%1$s)*+(?:%2$s%3$s++)?+={0,2}".formatted(LONG, BREAKS, BASE64));

    /// Finds all blocks in a file, whatever else is in it: comments, JSON, YAML. DER counts as a block.
    static List<PemBlock> in(byte[] file) {
        Optional<PemBlock> binary = new Der(file).labelled();
        if (binary.isPresent()) {
            return List.of(binary.get());
        }
        String text = TextFile.decode(file);
        List<PemBlock> found = in(text);
        // XML (SAML) has certificates that sign texts, not servers.
        if (found.isEmpty() && !text.stripLeading().startsWith("<")) {
            Matcher encoded = ENCODED.matcher(text);
            for (int at = longWord(text, 0); at >= 0; at = longWord(text, encoded.end())) {
                if (encoded.find(at)) {
                    found.addAll(in(decoded(encoded.group())));
                }
            }
        }
        return found;
    }

    /// Returns where the next word begins that can be a line of Base64; -1 if there is none. Much faster than a pattern.
    private static int longWord(String text, int from) {
        int begin = from;
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '+' || c == '/')) {
                begin = at + 1;
            } else if (at - begin == SHORTEST_LINE - 1) {
                return begin;
            }
        }
        return -1;
    }

    private static byte[] decoded(String base64) {
        String bare = base64.replaceAll(BREAKS, "");
        // A following word of YAML can make the length invalid.
        return Base64.getDecoder().decode(bare.substring(0, bare.length() / 4 * 4));
    }

    private static List<PemBlock> in(String text) {
        List<PemBlock> found = new ArrayList<>();
        Matcher line = LINE.matcher(text);
        boolean more = text.contains("BEGIN ") && find(line, text, 0);
        while (more) {
            boolean begins = line.group(1).equals("BEGIN");
            String label = line.group(2);
            int content = line.end();
            // Without a line end, the dashes of a last line include those of the next first line.
            more = find(line, text, begins ? content : content - 1);
            if (begins) {
                // The last line may be missing in a copied text.
                found.add(
                        new PemBlock(
                                label,
                                text.substring(content, more ? line.start() : text.length())));
            }
        }
        return found;
    }

    /// Finds the next match. Much faster than [Matcher#find], because Base64 has no dashes.
    private static boolean find(Matcher line, String text, int from) {
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            if ((c == '-' || c > '~') && line.region(at, text.length()).lookingAt()) {
                return true;
            }
        }
        return false;
    }

    boolean isCertificate() {
        return label.endsWith("CERTIFICATE");
    }

    boolean isPrivateKey() {
        return label.endsWith("PRIVATE KEY") && !label.startsWith("OPENSSH");
    }

    boolean hasPassphrase() {
        return label.startsWith("ENCRYPTED") || content.contains("4,ENCRYPTED");
    }

    /// @throws IllegalArgumentException if it is damaged
    byte[] der() {
        // The decoder itself skips real line breaks.
        String bare = content.indexOf('\\') < 0 ? content : content.replaceAll(BREAKS, "");
        return Base64.getMimeDecoder().decode(bare);
    }
}
