package dev.reseat.app.files;

import dev.reseat.profile.json.JsonFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/// Saves a report to a file that the user has chosen.
public final class ReportFile {
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private ReportFile() {}

    /// Writes bytes. Marks a CSV file as UTF-8, because spreadsheets otherwise read it in the system's old encoding.
    ///
    /// @param mayReplace true to replace an existing file
    /// @return empty on success, otherwise a sentence for the user
    public static String write(Path file, byte[] content, boolean mayReplace) {
        boolean reserved = false;
        try {
            if (!mayReplace) {
                // Reserves the name, because another program can create such a file at any time.
                Files.createFile(file);
                reserved = true;
            }
            JsonFile.replace(file, isCsv(file) ? marked(content) : content);
            reserved = false;
            return "";
        } catch (FileAlreadyExistsException _) {
            return "Not saved. This file already exists: " + file + ". Use another name.";
        } catch (NoSuchFileException _) {
            return "Not saved. This folder doesn’t exist: " + file.getParent() + ".";
        } catch (AccessDeniedException _) {
            return "Not saved. You can’t write to %s. Close it in other programs, or use another folder."
                    .formatted(file);
        } catch (IOException e) {
            return "Not saved. " + file + " couldn’t be written (" + e.getMessage() + ").";
        } finally {
            if (reserved) {
                file.toFile().delete();
            }
        }
    }

    private static boolean isCsv(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".csv");
    }

    private static byte[] marked(byte[] content) {
        return ByteBuffer.allocate(BYTE_ORDER_MARK.length + content.length)
                .put(BYTE_ORDER_MARK)
                .put(content)
                .array();
    }
}
