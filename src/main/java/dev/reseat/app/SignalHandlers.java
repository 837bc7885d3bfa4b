package dev.reseat.app;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.util.List;

/// Handles the signals that would end the process. A shutdown hook would hear only the first, and would lose the exit code.
/// Uses reflection, because the compiler's warning about `sun.misc.Signal` can't be suppressed.
final class SignalHandlers {
    private SignalHandlers() {}

    /// @param handler runs on a thread of its own for each signal
    static void install(Runnable handler) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> type = Class.forName("sun.misc.SignalHandler");
            MethodHandle run =
                    MethodHandles.publicLookup()
                            .findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
            Object proxy =
                    MethodHandleProxies.asInterfaceInstance(
                            type, MethodHandles.dropArguments(run.bindTo(handler), 0, signal));
            for (String name : List.of("INT", "TERM", "HUP")) {
                try {
                    signal.getMethod("handle", signal, type)
                            .invoke(
                                    null,
                                    signal.getConstructor(String.class).newInstance(name),
                                    proxy);
                } catch (InvocationTargetException _) {
                    // Windows has no HUP.
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this runtime lacks the module jdk.unsupported", e);
        }
    }
}
