package dev.reseat.reload.plan;

import dev.reseat.reload.Check;
import dev.reseat.reload.Risk;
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

    private record Warning(Risk risk, Check check) {}

    void pass(String text) {
        passed.add(new Check(Check.Level.PASS, text));
    }

    /// Adds a fact that is true for every such reload on this server.
    void note(String text) {
        notes.add(new Check(Check.Level.NOTE, text));
    }

    /// Adds such a fact with commands that help.
    void note(String text, String command) {
        notes.add(new Check(Check.Level.NOTE, text, false, null, command));
    }

    void warn(Risk risk, String text) {
        warn(risk, text, "");
    }

    /// Adds a warning with commands that help.
    void warn(Risk risk, String text, String command) {
        warnings.add(new Warning(risk, new Check(Check.Level.WARNING, text, false, null, command)));
    }

    /// Adds a warning that other rules can find.
    void warn(Risk risk, Check.Code code, String text) {
        warnings.add(new Warning(risk, new Check(Check.Level.WARNING, code, List.of(), text, "")));
    }

    void stop(String text) {
        stops.add(new Check(Check.Level.STOP, text));
    }

    /// Adds what was found out about the nodes.
    void add(Check check) {
        switch (check.level()) {
            case PASS -> passed.add(check);
            case NOTE -> notes.add(check);
            case WARNING ->
                    warnings.add(new Warning(check.fails() ? Risk.FAILS : Risk.UNSEEN, check));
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
