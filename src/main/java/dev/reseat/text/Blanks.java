package dev.reseat.text;

/// Finds what editors and clipboards leave around a name: whitespace, no-break spaces and the byte-order mark.
public final class Blanks {
    private static final int BYTE_ORDER_MARK = 0xFEFF;

    private Blanks() {}

    public static boolean is(int c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == BYTE_ORDER_MARK;
    }

    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && is(text.charAt(start))) {
            start++;
        }
        while (start < end && is(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }
}
