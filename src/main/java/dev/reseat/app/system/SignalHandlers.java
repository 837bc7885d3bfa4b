package dev.reseat.app.system;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Optional;

/// Handles the signals that would end or suspend the process. A shutdown hook would hear only the first, and would lose the exit code.
/// Uses reflection, because the compiler's warning about `sun.misc.Signal` can't be suppressed.
public final class SignalHandlers {
    private SignalHandlers() {}

    /// Handles the signals that would end the process.
    ///
    /// @param handler runs on a thread of its own for each signal
    public static void onEnd(Runnable handler) {
        Object proxy = proxy(handler);
        List.of("INT", "TERM", "HUP").forEach(name -> handle(name, proxy));
    }

    /// Returns the action that puts the earlier handler back.
    public static Runnable onSuspend(Runnable handler) {
        Optional<Object> earlier = handle("TSTP", proxy(handler));
        return () -> earlier.ifPresent(old -> handle("TSTP", old));
    }

    private static Object proxy(Runnable handler) {
        try {
            MethodHandle run =
                    MethodHandles.publicLookup()
                            .findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
            return MethodHandleProxies.asInterfaceInstance(
                    Class.forName("sun.misc.SignalHandler"),
                    MethodHandles.dropArguments(
                            run.bindTo(handler), 0, Class.forName("sun.misc.Signal")));
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /// Returns the earlier handler. Empty if the system lacks the signal, as Windows lacks HUP and TSTP.
    private static Optional<Object> handle(String name, Object handler) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            return Optional.ofNullable(
                    signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
                            .invoke(
                                    null,
                                    signal.getConstructor(String.class).newInstance(name),
                                    handler));
        } catch (InvocationTargetException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private static LinkageError unsupported(ReflectiveOperationException cause) {
        return new LinkageError("this runtime lacks the module jdk.unsupported", cause);
    }
}
