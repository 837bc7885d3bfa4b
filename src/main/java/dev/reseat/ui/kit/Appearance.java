package dev.reseat.ui.kit;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import javafx.application.Application;
import javafx.application.ColorScheme;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableBooleanValue;
import javafx.beans.value.WeakChangeListener;
import javafx.scene.Scene;

/// Applies theme and text size to scenes, and updates them on changes. Needs the toolkit.
public final class Appearance {
    static final double BASE_PIXELS = 13;

    private final ObjectProperty<Theme> theme;
    private final ObjectProperty<Integer> percent;
    private final ObservableBooleanValue darkDesktop;

    /// @param theme followed while it changes
    /// @param percent text size in percent of the default, 80 to 200; followed while it changes
    /// @param darkDesktop see [Theme#isDark]; followed while it changes
    public Appearance(
            ObjectProperty<Theme> theme,
            ObjectProperty<Integer> percent,
            ObservableBooleanValue darkDesktop) {
        this.darkDesktop = darkDesktop;
        this.theme = theme;
        this.percent = percent;
    }

    /// Styles a scene now, and again when the theme, text size or followed system theme changes. Call it before creating the
    /// first control: otherwise the toolkit loads its own default theme.
    public void applyTo(Scene scene) {
        Fonts.load();
        apply(scene);
        theme.addListener((_, _, _) -> apply(scene));
        percent.addListener((_, _, _) -> apply(scene));
        darkDesktop.addListener((_, _, _) -> apply(scene));
        ChangeListener<ColorScheme> system = (_, _, _) -> apply(scene);
        // only the scene holds the listener strongly, because the toolkit's preferences outlive it
        scene.getProperties().put(Appearance.class, system);
        Platform.getPreferences()
                .colorSchemeProperty()
                .addListener(new WeakChangeListener<>(system));
    }

    private void apply(Scene scene) {
        boolean dark = isDark();
        String base = (dark ? new PrimerDark() : new PrimerLight()).getUserAgentStylesheet();
        // Setting it again would style all open windows again.
        if (!base.equals(Application.getUserAgentStylesheet())) {
            Application.setUserAgentStylesheet(base);
        }
        scene.getStylesheets()
                .setAll(
                        sheet(dark ? "colors-dark.css" : "colors-light.css"),
                        sheet("theme.css"),
                        size());
        if (!Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW)) {
            scene.getStylesheets().add(sheet("opaque-popups.css"));
        }
    }

    public boolean isDark() {
        return theme.get().isDark(darkDesktop.get());
    }

    /// A stylesheet of one rule as a data URL. It sets the user's text size, on which all other sizes depend.
    private String size() {
        String rule = ".root { -fx-font-size: " + BASE_PIXELS * percent.get() / 100 + "px; }";
        return "data:text/css;base64,"
                + Base64.getEncoder().encodeToString(rule.getBytes(StandardCharsets.UTF_8));
    }

    private static String sheet(String name) {
        return Objects.requireNonNull(Appearance.class.getResource(name), name).toExternalForm();
    }
}
