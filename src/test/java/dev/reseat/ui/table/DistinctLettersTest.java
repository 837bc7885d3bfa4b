package dev.reseat.ui.table;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DistinctLettersTest {
    private static final String START = "customers/europe-central/production/payments/";

    @Test
    void onlyLongTextsThatDifferAtTheirEndsMayLoseTheirMiddle() {
        assertEquals(
                26, DistinctLetters.of(Set.of("postgresql-database-plugin", "oracle-db")).all());
        assertEquals(
                64, DistinctLetters.of(Set.of(START + START + "a/", START + START + "b/")).all());
        assertEquals(10, DistinctLetters.of(Set.of()).all());
    }

    @Test
    void aSingleLongTextAmongManyMayLoseItsMiddle() {
        Set<String> paths =
                IntStream.range(0, 20).mapToObj("payments-%02d/"::formatted).collect(toSet());
        paths.add(START);
        assertEquals(new DistinctLetters(START.length(), 12), DistinctLetters.of(paths));
    }

    @Test
    void aTextThatManyRowsHaveStaysWhole() {
        List<String> versions = new ArrayList<>(Collections.nCopies(20, "v2.7.2+builtin.bao"));
        versions.addAll(List.of("v1.0.0", "v1.1.0"));
        assertEquals(18, DistinctLetters.of(versions).most());
    }

    @Test
    void textsThatDifferInTheirMiddleKeepIt() {
        String one = START + "tenant-001/single-sign-on-provider/of/the/whole/company/";
        String other = START + "tenant-002/single-sign-on-provider/of/the/whole/company/";
        int letters = DistinctLetters.of(Set.of(one, other)).most();
        assertTrue(letters > 64, () -> letters + " of " + one.length());
    }
}
