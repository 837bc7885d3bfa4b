package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares a shipped file with checksum lists. A list has the sum of an archive, or those of the programs inside.
final class ChecksumComparison {
    private final ShippedFile file;
    private final List<ChecksumList> lists;
    private final boolean given;
    private final List<Path> beside;
    private final List<ChecksumList> used = new ArrayList<>();

    /// @param given the lists that the user gave; without any, those beside the file count
    ChecksumComparison(ShippedFile file, List<ChecksumList> given) throws ReleaseException {
        this.file = file;
        this.given = !given.isEmpty();
        this.beside = this.given ? List.of() : ChecksumList.beside(file.path());
        ChecksumList.checkTotal(beside, "The checksum lists beside " + file.name());
        this.lists =
                this.given
                        ? given
                        : beside.stream()
                                .flatMap(list -> ChecksumList.read(list).stream())
                                .toList();
    }

    /// Returns the file's programs. Doesn't open an archive that contradicts its list.
    List<Program> programs() throws ReleaseException {
        List<ChecksumList> whole =
                lists.isEmpty()
                        ? List.of()
                        : confirming(lists, file.name(), file.sums(needSha512(lists)));
        // A list that the user gave may still be about the programs inside.
        List<ChecksumList> open =
                given || whole.isEmpty()
                        ? lists.stream().filter(list -> !whole.contains(list)).toList()
                        : List.of();
        List<Program> found = ProgramFinder.programs(file);
        Map<Integer, String> sha512 = needSha512(open) ? sha512ByEntry() : Map.of();

        List<Program> all = new ArrayList<>();
        for (Program program : found) {
            List<String> sums = new ArrayList<>(List.of(program.sha256()));
            Optional.ofNullable(sha512.get(program.source().number())).ifPresent(sums::add);
            List<ChecksumList> own = confirming(open, program.name(), sums);
            if (!whole.isEmpty()) {
                all.add(
                        program.confirmed(
                                program.packed() ? "The archive" : "The file", whole.getFirst()));
            } else {
                all.add(
                        own.isEmpty()
                                ? unchecked(program)
                                : program.confirmed("The program", own.getFirst()));
            }
        }
        if (given && used.isEmpty()) {
            throw notListed(lists.getFirst(), file);
        }
        return all;
    }

    private Program unchecked(Program program) {
        return beside.stream()
                .flatMap(list -> ChecksumList.whyUnread(list).stream())
                .findFirst()
                .map(program::unchecked)
                .orElse(program);
    }

    /// Returns the lists in which [#programs] has found a matching sum.
    List<ChecksumList> used() {
        return used;
    }

    static ReleaseException notListed(ChecksumList list, ShippedFile file) {
        return new ReleaseException(
                Code.NOT_LISTED,
                ChecksumList.notUtf8(list.path())
                        .orElse(
                                "%s has no line for %s, so they may be from different releases. Choose the right list, or the file alone."
                                        .formatted(list.name(), file.name())));
    }

    private static boolean needSha512(List<ChecksumList> lists) {
        return lists.stream().anyMatch(ChecksumList::hasSha512);
    }

    private Map<Integer, String> sha512ByEntry() throws ReleaseException {
        Map<Integer, String> sums = new HashMap<>();
        file.visit((number, _, content) -> sums.put(number, StreamDigest.sha512(content)));
        return sums;
    }

    /// Finds the lists that have one of these sums. Each list that the user gave must agree. Of those beside the file one is
    /// enough, because a folder of downloads can hold the lists of older releases too.
    private List<ChecksumList> confirming(List<ChecksumList> among, String name, List<String> sums)
            throws ReleaseException {
        List<ChecksumList> naming = among.stream().filter(list -> list.names(name)).toList();
        List<ChecksumList> candidates = given || naming.isEmpty() ? among : naming;
        List<ChecksumList> confirming =
                candidates.stream().filter(list -> list.confirms(name, sums)).toList();
        Optional<ChecksumList> contradicting =
                naming.stream().filter(list -> !confirming.contains(list)).findFirst();
        if (contradicting.isPresent() && (given || confirming.isEmpty())) {
            throw new ReleaseException(
                    Code.OTHER_SUM,
                    ("%s doesn’t match its sum in %s. It’s incomplete, was changed, or is from another release."
                                    + " Download both again.")
                            .formatted(name, contradicting.get().name()));
        }
        used.addAll(confirming);
        return confirming;
    }
}
