package dev.reseat.text;

import java.util.List;
import java.util.stream.Collectors;

/// Escapes fields for CSV files. Mount paths, descriptions and server text come from others and must not run as formulas in
/// a spreadsheet.
public final class CsvField {
    /// Characters that start a formula, including their full-width forms.
    private static final String FORMULA = "=+-@\t\r\n＝＋－＠";

    private CsvField() {}

    /// Quotes the text. Adds an apostrophe if a spreadsheet would read it as a formula.
    public static String quoted(String text) {
        return "\"" + noFormula(text).replace("\"", "\"\"") + "\"";
    }

    /// Returns a line of quoted fields, with CRLF.
    public static String line(List<String> fields) {
        return fields.stream().map(CsvField::quoted).collect(Collectors.joining(",", "", "\r\n"));
    }

    /// Adds an apostrophe if a spreadsheet would read the text as a formula.
    public static String noFormula(String text) {
        // Some spreadsheets skip blanks before they look for a formula.
        return begins(text) || begins(text.stripLeading()) ? "'" + text : text;
    }

    private static boolean begins(String text) {
        return !text.isEmpty() && FORMULA.indexOf(text.charAt(0)) >= 0;
    }
}
