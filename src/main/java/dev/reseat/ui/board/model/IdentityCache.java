package dev.reseat.ui.board.model;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Caches a value computed from two objects until one of them is replaced by another instance.
final class IdentityCache<A, B, R> {
    private final BiFunction<A, B, R> function;
    private @Nullable A a;
    private @Nullable B b;
    private @Nullable R result;

    IdentityCache(BiFunction<A, B, R> function) {
        this.function = function;
    }

    @SuppressWarnings("ReferenceEquality")
    R of(A newA, B newB) {
        R known = result;
        if (known == null || a != newA || b != newB) {
            known = function.apply(newA, newB);
            result = known;
            a = newA;
            b = newB;
        }
        return known;
    }
}
