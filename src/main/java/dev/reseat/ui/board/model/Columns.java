package dev.reseat.ui.board.model;

/// Horizontal positions of the columns, in screen pixels.
///
/// @param unit screen pixels per layout unit; 1 at the default text size
/// @param strip position of the minimap
public record Columns(double unit, Band plugins, Band mounts, Band nodes, Band strip) {
    private static final double STRIP = 18;

    /// Width of the scroll bar with some space beside it.
    private static final double BAR = 20;

    private static final double EDGE = 8;

    /// Below this width at the default text size, the columns shrink.
    private static final double NARROW = 504;

    public record Band(double left, double width) {
        public double right() {
            return left + width;
        }

        public boolean has(double x) {
            return x >= left && x <= right();
        }

        public Band indented(double by) {
            return new Band(left + by, width - by);
        }
    }

    /// Widths of columns and gaps in screen pixels.
    ///
    /// @param first gap for the cables
    /// @param second gap for the minimap
    private record Shares(double plugin, double first, double mount, double second, double node) {
        /// The smallest widths with readable names, at the default text size.
        static final Shares LEAST = new Shares(100, 22, 184, 20, 84);

        /// Returns the preferred widths. Cables get the remaining space.
        static Shares usual(double w, double unit) {
            double plugin = Math.clamp(w * 0.235, 128 * unit, 250 * unit);
            double node = Math.clamp(w * 0.195, 104 * unit, 190 * unit);
            // enough for a path with a badge; more space goes to the cables, too
            double enough = Math.max(320 * unit, w * 0.36);
            double mount = Math.clamp(Math.min(w * 0.42, enough), 170 * unit, 430 * unit);
            double free = Math.max(60 * unit, w - plugin - node - mount);
            double second = Math.clamp(free * 0.38, 30 * unit, 84 * unit);
            double first = Math.min(free - second, 190 * unit);
            return new Shares(plugin, first, mount, second, node);
        }

        double sum() {
            return plugin + first + mount + second + node;
        }

        /// Interpolates between two sets of widths and scales the result.
        Shares towards(Shares o, double part, double unit) {
            return new Shares(
                    between(plugin, o.plugin, part, unit),
                    between(first, o.first, part, unit),
                    between(mount, o.mount, part, unit),
                    between(second, o.second, part, unit),
                    between(node, o.node, part, unit));
        }

        private static double between(double a, double b, double part, double unit) {
            return unit * (a + (b - a) * part);
        }
    }

    /// Distributes a width. If the preferred widths don't fit, all shrink in proportion, down to the smallest.
    public static Columns of(double width, double unit) {
        double w = width - EDGE * unit - BAR;
        Shares usual = Shares.usual(w, unit);
        Shares s = usual.sum() <= w + 1 ? usual : narrow(w / unit, unit);
        Band a = new Band(Math.rint(EDGE * unit), Math.rint(s.plugin()));
        Band b = new Band(Math.rint(a.right() + s.first()), Math.rint(s.mount()));
        Band c = new Band(Math.rint(b.right() + s.second()), Math.rint(s.node()));
        double strip = Math.rint(Math.min(STRIP * unit, s.second() - 8 * unit));
        Band d = new Band(Math.rint(b.right() + (s.second() - strip) / 2), strip);
        return new Columns(unit, a, b, c, d);
    }

    /// @param available in pixels at the default text size
    private static Shares narrow(double available, double unit) {
        Shares most = Shares.usual(NARROW, 1);
        double least = Shares.LEAST.sum();
        double part = Math.clamp((available - least) / (most.sum() - least), 0, 1);
        return Shares.LEAST.towards(most, part, unit);
    }

    /// Returns the largest unit at which the smallest widths fit.
    public static double largest(double width) {
        return Math.max(0, width - BAR) / (EDGE + Shares.LEAST.sum());
    }

    public Band of(BoardPlan plan, BoardColumn lane) {
        if (lane == plan.plugins()) {
            return plugins;
        }
        return lane == plan.nodes() ? nodes : mounts;
    }
}
