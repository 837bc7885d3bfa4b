package dev.reseat.tour;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The options of a tour from the command line.
///
/// @param realServer true for the server that the environment names, false for a practice cluster
/// @param mounts what may be reloaded on a real server, as typed
/// @param practice the practice server; null for the usual one
/// @param folder receives the pictures and `cells.json`
public record TourRequest(
        boolean realServer,
        List<String> mounts,
        @Nullable String practice,
        String badDay,
        Path folder) {
    public TourRequest {
        mounts = List.copyOf(mounts);
    }
}
