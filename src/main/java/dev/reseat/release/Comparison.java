package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Compares a shipped file with checksum lists. A list has the sum of an archive, or those of the programs inside.
final class Comparison {
    private final ShippedFile file;
    private final List<ChecksumList> lists;
    private final boolean demanded;

    /// @param given the lists that the user gave; without any, those beside the file count
    Comparison(ShippedFile file, List<ChecksumList> given) {
        this.file = file;
        this.demanded = !given.isEmpty();
        this.lists = demanded ? given : ChecksumList.beside(file.path());
    }

    /// Returns the file's programs. Doesn't open an archive that contradicts its list.
    List<Program> programs() throws ReleaseException {
        Optional<ChecksumList> whole =
                lists.isEmpty() ? Optional.empty() : confirming(file.name(), file.sha256());
        List<Program> all = new ArrayList<>();
        boolean listed = whole.isPresent();
        for (Program program : Contents.programs(file)) {
            if (whole.isPresent()) {
                all.add(
                        program.confirmed(
                                program.packed() ? "The archive" : "The file", whole.get()));
            } else {
                Optional<ChecksumList> own = confirming(program.name(), program.sha256());
                listed |= own.isPresent();
                all.add(own.map(list -> program.confirmed("The program", list)).orElse(program));
            }
        }
        if (demanded && !listed) {
            throw new ReleaseException(
                    Code.NOT_LISTED,
                    "%s has no line for %s, so they may be from different releases. Choose the right list, or the file alone."
                            .formatted(lists.getFirst().name(), file.name()));
        }
        return all;
    }

    /// Finds a list with this sum. One is enough, because a folder of downloads can hold the lists of older releases too.
    private Optional<ChecksumList> confirming(String name, String sha256) throws ReleaseException {
        Optional<ChecksumList> naming = lists.stream().filter(l -> l.names(name)).findFirst();
        Optional<ChecksumList> confirming =
                lists.stream()
                        .filter(l ->
                                l.confirms(name, sha256) && (naming.isEmpty() || l.names(name)))
                        .findFirst();
        if (confirming.isEmpty() && naming.isPresent()) {
            throw new ReleaseException(
                    Code.OTHER_SUM,
                    ("%s doesn’t match its sum in %s. It’s incomplete, was changed, or is from another release."
                                    + " Download both again.")
                            .formatted(name, naming.get().name()));
        }
        return confirming;
    }
}
