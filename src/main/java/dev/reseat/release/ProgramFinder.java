package dev.reseat.release;

import dev.reseat.release.ReleaseException.Code;
import dev.reseat.text.Plurals;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the programs in a shipped file, which may be one itself.
final class ProgramFinder implements ShippedFile.Visitor {
    /// Enough for the ELF header and its table of segments.
    private static final int HEAD = 4096;

    private final ShippedFile file;
    private final List<Program> programs = new ArrayList<>();

    /// The other files, each with its kind.
    private final List<String> others = new ArrayList<>();

    private ProgramFinder(ShippedFile file) {
        this.file = file;
    }

    /// Returns at least one program, also those for other systems.
    static List<Program> programs(ShippedFile file) throws ReleaseException {
        ProgramFinder contents = new ProgramFinder(file);
        file.visit(contents);
        if (contents.programs.isEmpty()) {
            throw new ReleaseException(Code.NO_PROGRAM, contents.lack());
        }
        return contents.programs;
    }

    private String lack() {
        if (!file.format().opens()) {
            return file.name() + " is an object file or a core dump, not a program.";
        }
        return others.isEmpty()
                ? file.name() + " holds no files."
                : "%s holds no program, only %s.".formatted(file.name(), Plurals.some(others));
    }

    @Override
    public void link(String name) {
        others.add(name + " (a link)");
    }

    @Override
    public void file(int number, String name, InputStream content)
            throws IOException, ReleaseException {
        InputStream in = new BufferedInputStream(content);
        in.mark(HEAD);
        byte[] head = in.readNBytes(HEAD);
        in.reset();
        FileFormat format = FileFormat.of(head);
        Optional<ElfHeader> elf =
                format == FileFormat.ELF ? Optional.of(ElfHeader.of(head)) : Optional.empty();
        if (!format.executable() || elf.filter(header -> !header.runs()).isPresent()) {
            String other =
                    "%s (%s)".formatted(name, elf.isPresent() ? "an object file" : format.noun());
            // An archive inside is the likeliest place of the program, so it is named first.
            others.add(format.opens() ? 0 : others.size(), other);
            return;
        }
        GoBuildInfo go = new GoBuildInfo();
        StreamDigest whole = StreamDigest.from(in, go);
        Platform platform =
                elf.map(header ->
                                Platform.ofGo(
                                        go.system().orElse(header.system()), header.processor()))
                        .orElse(platform(format));
        if (elf.filter(header -> whole.size() < header.leastSize()).isPresent()) {
            throw new ReleaseException(
                    Code.DAMAGED,
                    "%s is only the beginning of a program%s. Download it again."
                            .formatted(
                                    name,
                                    platform.label().isEmpty() ? "" : " for " + platform.label()));
        }
        programs.add(
                new Program(
                        name,
                        whole.sha256(),
                        platform,
                        elf.filter(ElfHeader::dynamic).isPresent(),
                        go.version(),
                        new Program.Source(file, number, format)));
    }

    private static Platform platform(FileFormat format) {
        return switch (format) {
            case MACOS -> new Platform("macOS", "");
            case WINDOWS -> new Platform("Windows", "");
            default -> Platform.UNKNOWN;
        };
    }
}
