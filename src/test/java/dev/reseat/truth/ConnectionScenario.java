package dev.reseat.truth;

import dev.reseat.servers.Product;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// What a [ConnectionRound] plays. The same seed gives the same scenario.
///
/// @param moves true to move the connections to the new version, false to reload their engine
/// @param pinned the plugin is pinned. Before a reload of the engine, somebody else has moved the pin to the new version.
/// @param program how the version behaves that the connections start next
/// @param byStatus the cure is the command that `status` names, and not the recommended one
record ConnectionScenario(
        long seed, boolean moves, boolean pinned, Program program, boolean byStatus) {
    enum Program {
        WORKS,
        CANNOT_START,
        CANNOT_CONNECT
    }

    /// Gives every second seed a scenario. They take turns, so that any 40 seeds in a row have all.
    static Optional<ConnectionScenario> of(long seed, Product product) {
        List<ConnectionScenario> all =
                Arrays.stream(Program.values())
                        .flatMap(program -> all(seed, program).stream())
                        .filter(s -> !s.pinned() || product == Product.VAULT)
                        .filter(s -> !s.byStatus() || s.program() != Program.WORKS)
                        .toList();
        // 7 shares no factor with their number, so neighbors differ and none is left out.
        return seed % 2 == 0
                ? Optional.of(all.get(Math.floorMod(seed / 2 * 7, all.size())))
                : Optional.empty();
    }

    private static List<ConnectionScenario> all(long seed, Program program) {
        return IntStream.range(0, 8)
                .mapToObj(i -> new ConnectionScenario(seed, i < 4, i % 4 < 2, program, i % 2 == 1))
                .toList();
    }

    /// The version that the connections start next.
    String next() {
        return moves || pinned ? LabPlugin.NEW : LabPlugin.OLD;
    }

    String label() {
        return "%s %s connections | program %s%s"
                .formatted(
                        moves ? "MOVE" : "ENGINE of",
                        pinned ? "pinned" : "unpinned",
                        program.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        byStatus ? ", cured as status says" : "");
    }
}
