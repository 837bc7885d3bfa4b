package dev.reseat.truth;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The comparison of Reseat's words about one run with the truth.
///
/// @param disagreements each begins with the kind of rule that it breaks
record Judgement(List<String> disagreements, Set<Limit> limits) {
    static Judgement of(Played played) {
        Set<Limit> limits = EnumSet.noneOf(Limit.class);
        limits.addAll(played.advice().limits());
        List<String> all = new ArrayList<>();
        new HarmRules(played, limits).problems().forEach(p -> all.add("harm: " + p));
        new VerdictRules(played, limits).problems().forEach(p -> all.add("verdict: " + p));
        new EvidenceRules(played).problems().forEach(p -> all.add("evidence: " + p));
        played.forgotten().forEach(p -> all.add("memory: " + p));
        new PredictionRules(played).problems().forEach(p -> all.add("prediction: " + p));
        Prelude.problems(played).forEach(p -> all.add("reach: " + p));
        played.advice().problems().forEach(p -> all.add("advice: " + p));
        return new Judgement(all, limits);
    }

    Outcome outcome() {
        return Outcome.of(disagreements, limits);
    }
}
