package dev.reseat.release;

/// Something that the user should know about a program before registering it.
///
/// @param text one or two sentences
public record ProgramCheck(Code code, String text) {
    public enum Code {
        /// A checksum list has the sum of the program or its archive.
        SUM_CONFIRMED,
        SUM_UNCHECKED,
        /// Only a checksum list was read.
        PROGRAM_UNREAD,
        VERSION_FROM_BUILD,
        NO_VERSION,
        VERSIONS_DIFFER,
        OTHER_SYSTEM,
        OTHER_PROCESSOR,
        LINKED_DYNAMICALLY,
        /// An entry without a version has the name of this file, and another sum.
        FILE_OF_UNVERSIONED,
        FILE_UNUSED
    }

    /// Returns true if it speaks against the program.
    public boolean warns() {
        return switch (code) {
            case VERSIONS_DIFFER, OTHER_SYSTEM, OTHER_PROCESSOR, FILE_OF_UNVERSIONED -> true;
            case SUM_CONFIRMED,
                    SUM_UNCHECKED,
                    PROGRAM_UNREAD,
                    VERSION_FROM_BUILD,
                    NO_VERSION,
                    LINKED_DYNAMICALLY,
                    FILE_UNUSED ->
                    false;
        };
    }
}
