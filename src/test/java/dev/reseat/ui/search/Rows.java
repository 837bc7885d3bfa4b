package dev.reseat.ui.search;

import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.search.PaletteRow.Heading;
import java.util.List;

/// Reads the search results.
public final class Rows {
    private Rows() {}

    public static List<PaletteRow> found(PaletteModel model) {
        return model.foundProperty().get().rows();
    }

    static List<String> of(PaletteModel model) {
        return found(model).stream()
                .map(r ->
                        switch (r) {
                            case Heading h -> "# " + h.section() + " " + h.count();
                            case Entry e -> e.title();
                        })
                .toList();
    }

    public static Entry entry(PaletteModel model, int at) {
        return found(model).stream()
                .filter(Entry.class::isInstance)
                .map(Entry.class::cast)
                .skip(at)
                .findFirst()
                .orElseThrow();
    }

    static Entry entry(PaletteModel model, String title) {
        return found(model).stream()
                .filter(Entry.class::isInstance)
                .map(Entry.class::cast)
                .filter(e -> e.title().equals(title))
                .findFirst()
                .orElseThrow();
    }
}
