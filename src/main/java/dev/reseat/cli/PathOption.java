package dev.reseat.cli;

import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts every path on the command line. An unset variable in a script must not mean the current folder.
public final class PathOption implements ITypeConverter<Path> {
    @Override
    public Path convert(String typed) {
        if (typed.isBlank()) {
            throw new TypeConversionException("the path is empty");
        }
        return Path.of(typed);
    }
}
