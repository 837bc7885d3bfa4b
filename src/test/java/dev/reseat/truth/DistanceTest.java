package dev.reseat.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.Product;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DistanceTest {
    private static final List<Long> SEEDS = LongStream.rangeClosed(1, 40).boxed().toList();

    @Test
    void halfOfTheSeedsAreFar() {
        assertEquals(20, SEEDS.stream().filter(seed -> Distance.of(seed) == Distance.FAR).count());
    }

    @Test
    void eachRuleThatChoosesBySeedMeetsBothDistances() {
        meetsBoth(seed -> seed % 2);
        meetsBoth(seed -> seed % 5);
        for (Class<?> kind :
                List.of(
                        Fault.Lags.class,
                        Fault.BadProgram.class,
                        Fault.StandbysFail.class,
                        Fault.SecondRun.class,
                        Fault.TwoFaults.class)) {
            meetsBoth(seed -> kind.isInstance(Scenario.of(seed, Product.OPENBAO).fault()));
        }
        meetsBoth(seed -> Scenario.of(seed, Product.OPENBAO).hasClient());
        meetsBoth(seed -> Scenario.of(seed, Product.OPENBAO).migrates());
    }

    private static void meetsBoth(Function<Long, Object> rule) {
        SEEDS.stream()
                .collect(
                        Collectors.groupingBy(
                                rule, Collectors.mapping(Distance::of, Collectors.toSet())))
                .forEach((kind, met) ->
                        assertEquals(EnumSet.allOf(Distance.class), met, kind::toString));
    }
}
