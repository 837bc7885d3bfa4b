package dev.reseat.app.system;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class GnomeColorSchemeTest {
    private static boolean dark(String desktop, String... command) {
        return new GnomeColorScheme(List.of(command), Map.of("XDG_CURRENT_DESKTOP", desktop))
                .prefersDark();
    }

    @Test
    void onlyGnomesDarkStyleIsDark() {
        assertTrue(dark("ubuntu:GNOME", "/bin/echo", "'prefer-dark'"));
        assertFalse(dark("GNOME", "/bin/echo", "'default'"));
        assertFalse(dark("KDE", "/bin/echo", "'prefer-dark'"));
    }

    @Test
    void withoutTheProgramTheToolkitDecides() {
        assertFalse(dark("GNOME", "/no/such/gsettings"));
    }
}
