package dev.reseat.app.system;

import dev.reseat.tunnel.ChildProcesses;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Opens pages in the user's browser. JavaFX does that too, but doesn't tell when there is none.
///
/// @param programs commands that open a page, each without its address; the first that works is used
public record Browser(List<List<String>> programs) {
    /// Programs that still run then show the page.
    private static final int SECONDS = 5;

    public static Browser of(String system) {
        String os = system.toLowerCase(Locale.ROOT);
        if (os.contains("win")) {
            return new Browser(List.of(List.of("rundll32", "url.dll,FileProtocolHandler")));
        }
        if (os.contains("mac")) {
            return new Browser(List.of(List.of("/usr/bin/open")));
        }
        return new Browser(
                List.of(
                        List.of("xdg-open"),
                        List.of("firefox"),
                        List.of("google-chrome"),
                        List.of("chromium")));
    }

    /// Blocks for a few seconds at most.
    ///
    /// @return false if no program could open the page
    public boolean open(String link) {
        return programs.stream().anyMatch(program -> open(program, link));
    }

    private static boolean open(List<String> program, String link) {
        List<String> command = new ArrayList<>(program);
        command.add(link);
        try {
            Process started =
                    ChildProcesses.start(
                            new ProcessBuilder(command)
                                    .redirectOutput(Redirect.DISCARD)
                                    .redirectError(Redirect.DISCARD));
            return !started.waitFor(SECONDS, TimeUnit.SECONDS) || started.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
