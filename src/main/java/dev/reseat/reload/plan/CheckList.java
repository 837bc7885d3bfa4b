package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.RiskKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Collects checks and sorts them, worst first.
final class CheckList {
    private final List<Check> stops = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();
    private final List<Check> notes = new ArrayList<>();
    private final List<Check> passed = new ArrayList<>();

    private record Warning(RiskKind risk, Check check) {}

    void pass(Code code, String text) {
        add(new Check(Check.Level.PASS, code, text));
    }

    /// Adds a fact that asks nothing of the user.
    void note(Code code, String text) {
        note(code, List.of(), text);
    }

    void note(Code code, List<String> nodes, String text) {
        add(new Check(Check.Level.NOTE, code, nodes, text, ""));
    }

    void warn(RiskKind risk, Code code, String text) {
        warn(risk, code, List.of(), text);
    }

    void warn(RiskKind risk, Code code, List<String> nodes, String text) {
        warn(risk, new Check(Check.Level.WARNING, code, nodes, text, ""));
    }

    void warn(RiskKind risk, Check check) {
        warnings.add(new Warning(risk, check));
    }

    void stop(Code code, String text) {
        stop(code, List.of(), text);
    }

    void stop(Code code, List<String> nodes, String text) {
        add(new Check(Check.Level.STOP, code, nodes, text, ""));
    }

    /// Adds what was found out about the nodes.
    void add(Check check) {
        add(check.fails() ? RiskKind.FAILS : RiskKind.UNSEEN, check);
    }

    /// @param risk sorts the check if it is a warning
    void add(RiskKind risk, Check check) {
        switch (check.level()) {
            case PASS -> passed.add(check);
            case NOTE -> notes.add(check);
            case WARNING -> warn(risk, check);
            case STOP -> stops.add(check);
        }
    }

    List<Check> all() {
        Stream<Check> worstFirst =
                warnings.stream().sorted(Comparator.comparing(Warning::risk)).map(Warning::check);
        return Stream.of(stops.stream(), worstFirst, notes.stream(), passed.stream())
                .flatMap(s -> s)
                .toList();
    }
}
