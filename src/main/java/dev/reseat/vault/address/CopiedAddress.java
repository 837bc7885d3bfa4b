package dev.reseat.vault.address;

import java.net.IDN;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a server's address in text that was copied from a script, a message or the browser's address bar. Leaves a
/// well-formed address as it is, because a gateway may serve the server below any path.
final class CopiedAddress {
    /// Matches an address and nothing else. Mail programs wrap links between two underscores.
    private static final Pattern WELL_FORMED =
            Pattern.compile(
                    "(?i)(?!.*/__http)https?://(?![\\d.]+\\.$)([\\w.-]+|\\[[\\da-f:.]+])(:\\d+)?"
                            + "(?!/\\p{Punct}+$)(/[^\\p{Z}\\p{C}\"<>\\\\^`{|}?#\\[\\]]*)?");

    /// Matches the beginning of a URL. People who paste into a field that has `https://` in it have that twice.
    private static final Pattern BEGINNING =
            Pattern.compile("(?i)(?<![\\w.+-])(https?)(?::[/\\\\]{1,2}+|//)(?!https?:)");

    private static final Pattern BEGINNINGS = Pattern.compile("(?i)(?:https?:/*|\\P{L})*+");

    /// Punctuation around an address in a sentence, in Markdown or in code.
    private static final String AROUND = "\\s\"'`“”„‘’‚«»<>(){}*,;!|";

    private static final Pattern BEFORE = Pattern.compile("^[" + AROUND + "]+");

    /// Keeps the bracket of an IPv6 address.
    private static final Pattern AFTER =
            Pattern.compile("(?=[" + AROUND + ".:\\]]++$)(?<!\\[[\\da-fA-F:.]{0,45})(?s:.+)");

    private static final Pattern QUERY = Pattern.compile("[?#].*$");

    /// Matches the paths of the API and of the web pages, which follow the server's own address.
    private static final Pattern PAGE = Pattern.compile("(?<=[^/:])/++(v1|ui)(?=/|$)");

    /// Matches the address of a web page up to its last `/ui`, if a query proves that it comes from a browser.
    private static final Pattern BROWSER = Pattern.compile("^([^?#]*[^/:?#])/+ui(/[^?#]*)?[?#].*");

    /// Limits the addresses to try. A path seldom has more than a gateway's `/v1` and the server's.
    private static final int MOST_SHORTER = 4;

    /// Matches an address without its scheme. It must have a port or look like no word, because passwords and tokens are pasted
    /// into the wrong field too, and their text must not reach a name server.
    private static final Pattern HOST =
            Pattern.compile(
                    "(//)?([\\p{L}\\p{N}_.-]+:\\d{2,5}|\\[[\\da-fA-F:.]+](:\\d+)?"
                            + "|localhost|\\d{1,3}(\\.\\d{1,3}){3})([/?#].*)?");

    /// Matches the name of a variable or setting before an address without its scheme. Others may be passwords.
    private static final Pattern SETTING =
            Pattern.compile("(?i)^[^/?#]*?(addr|url|host|server)\\w{0,40}+[\"']?\\s*+(=|:\\s)");

    /// The text after the address in links of chats (`<address|name>`) and Markdown (`[address](address)`).
    private static final Pattern NAME = Pattern.compile("(\\||]\\().*");

    /// Matches a further address. Mail programs put the real one into a link of their own.
    private static final Pattern FURTHER =
            Pattern.compile("(?is)(?<=.{8})https?(:|%3A)(/|%2F){2}[^&#;\\s]+?(?=/?__|[&#;\\s]|$)");

    private static final Pattern PARTS =
            Pattern.compile("(?i)(https?://)([\\p{L}\\p{M}\\p{N}._-]+)(.*)");

    /// Letters that programs encode differently, so that one name could lead to two hosts.
    private static final Pattern AMBIGUOUS = Pattern.compile("[ßẞς]");

    private CopiedAddress() {}

    /// Returns the address with its whole path. Returns text without an address as it is.
    static String in(String copied) {
        if (isFinal(copied)) {
            return copied;
        }
        String url = ServerAddress.withoutUser(withPage(copied));
        String place = QUERY.matcher(BROWSER.matcher(url).replaceFirst("$1")).replaceFirst("");
        return AFTER.matcher(place).replaceFirst("");
    }

    /// Returns true if the text needs no search, or is too long for one.
    private static boolean isFinal(String text) {
        return text.length() > NodeAddress.LONGEST || WELL_FORMED.matcher(text.strip()).matches();
    }

    /// Returns the address without punctuation at the end of its path, and cut before each page. The longest comes first.
    static List<String> shorter(String address) {
        if (address.length() > NodeAddress.LONGEST || !address.matches(".*?://[^/]+/.*")) {
            return List.of();
        }
        String bare = AFTER.matcher(address).replaceFirst("");
        List<String> cut =
                PAGE.matcher(bare)
                        .results()
                        .limit(MOST_SHORTER)
                        .map(page -> bare.substring(0, page.start()))
                        .toList();
        return Stream.concat(Stream.of(bare), cut.reversed().stream())
                .filter(other -> !other.equals(address))
                .toList();
    }

    private static String shortest(String address) {
        List<String> shorter = shorter(address);
        return new NodeAddress(shorter.isEmpty() ? address : shorter.getLast()).value();
    }

    /// Returns the namespace that was open in the browser. Empty if the text names none.
    static String namespaceIn(String copied) {
        String url = withPage(copied);
        String open = parameter(url);
        // On a sign-in page, only the address of the next page has it.
        return open.isEmpty() ? parameter(decoded(url)) : open;
    }

    private static String parameter(String url) {
        Matcher named = Pattern.compile("[?&]namespace=([^&#\\s]*)").matcher(url);
        return named.find() ? decoded(named.group(1)) : "";
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /// Returns a second address in the text. Empty if there is none, or if it belongs to a page of the server.
    static String furtherIn(String copied) {
        if (isFinal(copied)) {
            return "";
        }
        String url = withPage(copied);
        Matcher further = FURTHER.matcher(url);
        return further.find() && !PAGE.matcher(url.substring(0, further.start())).find()
                ? shortest(in(decoded(further.group())))
                : "";
    }

    /// Returns the URL with its user name, page and query, but without the text before it.
    static String withPage(String copied) {
        if (isFinal(copied)) {
            return copied.strip();
        }
        String text = plain(copied);
        Matcher beginning = BEGINNING.matcher(text);
        if (beginning.find()) {
            String rest =
                    NAME.matcher(text.substring(beginning.end()).replace('\\', '/'))
                            .replaceFirst("");
            boolean command = !BEGINNINGS.matcher(text.substring(0, beginning.start())).matches();
            // In a command, a blank ends the address. Elsewhere it may be a typing mistake.
            return beginning.group(1) + "://" + (command ? rest.split("[\\s\"'`<>]", 2)[0] : rest);
        }
        String value = SETTING.matcher(text).replaceFirst("");
        String bare = BEFORE.matcher(value).replaceFirst("");
        return HOST.matcher(AFTER.matcher(bare).replaceFirst("")).matches()
                ? "https://" + bare.replaceFirst("^//", "")
                : text;
    }

    /// Removes invisible characters, and replaces those that word processors and other keyboards put in place of ASCII.
    private static String plain(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c < 127)
                ? text.strip()
                : Normalizer.normalize(text, Normalizer.Form.NFKC)
                        .replaceAll("\\p{Cf}", "")
                        .replaceAll("\\p{Pd}", "-")
                        .strip();
    }

    /// Encodes a host name with umlauts as DNS does.
    static String ascii(String address) {
        Matcher parts = PARTS.matcher(address);
        if (!parts.matches() || AMBIGUOUS.matcher(parts.group(2)).find()) {
            return address;
        }
        try {
            return parts.group(1) + IDN.toASCII(parts.group(2)) + parts.group(3);
        } catch (IllegalArgumentException _) {
            return address;
        }
    }
}
