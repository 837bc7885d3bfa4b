package dev.reseat.profile;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/// One use of a Linux desktop's Secret Service, through libsecret. It owns the native memory of that use, and stays on one thread.
///
/// The schema and the attributes are those of credential-secure-storage, so its entries stay readable. That library itself corrupts
/// and frees memory that libsecret still uses.
@SuppressWarnings("restricted")
final class Libsecret implements SystemKeychain.Store {
    private static final String SCHEMA = "Credential Secure Storage (libsecret)";
    private static final String COLLECTION = "default";
    private static final String LOCKED = "it’s locked";

    /// The offset of the message in a `GError`, after two `int`s.
    private static final int MESSAGE = 8;

    private final SymbolLookup library;
    private final Arena arena = Arena.ofConfined();
    private final Deque<Runnable> releases = new ArrayDeque<>();

    /// Receives the `GError` of a call that fails.
    private final MemorySegment error = arena.allocate(ADDRESS);

    private Libsecret(SymbolLookup library) {
        this.library = library;
    }

    /// @param file the name of libsecret; the symbols of GLib come with it
    static Libsecret open(String file) throws IOException {
        try {
            return new Libsecret(SymbolLookup.libraryLookup(file, Arena.global()));
        } catch (IllegalArgumentException e) {
            throw new IOException(NONE, e);
        }
    }

    @Override
    public String read(String name) throws IOException {
        MemorySegment service = unlockedService();
        MemorySegment secret =
                pointer("secret_password_lookupv_sync", schema(), key(name), NULL, error);
        if (!secret.equals(NULL)) {
            return text(own(secret, "secret_password_free"));
        }
        requireAbsent(service, name);
        return "";
    }

    @Override
    public void write(String name, String secret) throws IOException {
        unlockedService();
        MemorySegment all = key(name);
        run("g_hash_table_insert", all, "Account", ACCOUNT);
        if (number(
                        "secret_password_storev_sync",
                        schema(),
                        all,
                        COLLECTION,
                        name,
                        secret,
                        NULL,
                        error)
                == 0) {
            throw new IOException(REFUSED);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        MemorySegment service = unlockedService();
        run("secret_password_clearv_sync", schema(), key(name), NULL, error);
        requireAbsent(service, name);
    }

    /// Unlocks the default collection, for which the desktop may ask the user. Some services hide the entries of a locked one.
    private MemorySegment unlockedService() throws IOException {
        MemorySegment service;
        try {
            service = own(pointer("secret_service_get_sync", 0, NULL, error), "g_object_unref");
        } catch (IllegalStateException e) {
            throw new IOException(NONE, e);
        }
        MemorySegment collection =
                pointer("secret_collection_for_alias_sync", service, COLLECTION, 0, NULL, error);
        if (collection.equals(NULL)) {
            throw new IOException(NONE);
        }
        if (number("secret_collection_get_locked", own(collection, "g_object_unref")) != 0) {
            MemorySegment list = own(pointer("g_list_append", NULL, collection), "g_list_free");
            if (number("secret_service_unlock_sync", service, list, NULL, NULL, error) <= 0) {
                throw new IOException(LOCKED);
            }
        }
        return service;
    }

    /// Fails if the entry exists. libsecret skips one in a locked collection without an error, both to read and to delete it.
    private void requireAbsent(MemorySegment service, String name) throws IOException {
        MemorySegment items =
                pointer("secret_service_search_sync", service, schema(), key(name), 0, NULL, error);
        if (!items.equals(NULL)) {
            run("g_list_free_full", items, library.findOrThrow("g_object_unref"));
            throw new IOException(LOCKED);
        }
    }

    private MemorySegment schema() {
        MemorySegment types = table();
        for (String attribute : List.of("Type", "Key", "Account")) {
            // The type of a string is 0.
            run("g_hash_table_insert", types, attribute, NULL);
        }
        return own(pointer("secret_schema_newv", SCHEMA, 0, types), "secret_schema_unref");
    }

    /// Returns the attributes that identify an entry.
    private MemorySegment key(String name) {
        MemorySegment attributes = table();
        run("g_hash_table_insert", attributes, "Type", "Credential");
        run("g_hash_table_insert", attributes, "Key", name);
        return attributes;
    }

    private MemorySegment table() {
        MemorySegment hash = library.findOrThrow("g_str_hash");
        MemorySegment equal = library.findOrThrow("g_str_equal");
        return own(pointer("g_hash_table_new", hash, equal), "g_hash_table_unref");
    }

    /// Passes a pointer to the function `release` when this use ends.
    private MemorySegment own(MemorySegment pointer, String release) {
        releases.push(() -> run(release, pointer));
        return pointer;
    }

    private MemorySegment pointer(String function, Object... arguments) {
        return (MemorySegment) call(function, FunctionDescriptor.of(ADDRESS), arguments);
    }

    private int number(String function, Object... arguments) {
        return (int) call(function, FunctionDescriptor.of(JAVA_INT), arguments);
    }

    private void run(String function, Object... arguments) {
        var _ = call(function, FunctionDescriptor.ofVoid(), arguments);
    }

    /// @param arguments each an `Integer`, a `String` or a `MemorySegment`
    /// @throws IllegalStateException if the function has set [#error]
    private Object call(String function, FunctionDescriptor result, Object... arguments) {
        MemoryLayout[] layouts =
                Stream.of(arguments)
                        .map(a -> a instanceof Integer ? JAVA_INT : ADDRESS)
                        .toArray(MemoryLayout[]::new);
        Object[] values =
                Stream.of(arguments)
                        .map(a -> a instanceof String text ? arena.allocateFrom(text) : a)
                        .toArray();
        Object returned;
        try {
            returned =
                    Linker.nativeLinker()
                            .downcallHandle(
                                    library.findOrThrow(function),
                                    result.appendArgumentLayouts(layouts))
                            .invokeWithArguments(values);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " failed", e);
        }
        MemorySegment failure = error.get(ADDRESS, 0).reinterpret(MESSAGE + ADDRESS.byteSize());
        if (failure.address() != 0) {
            error.set(ADDRESS, 0, NULL);
            String message = text(own(failure, "g_error_free").get(ADDRESS, MESSAGE));
            throw new IllegalStateException(function + " failed: " + message);
        }
        return returned;
    }

    private static String text(MemorySegment pointer) {
        return pointer.reinterpret(Long.MAX_VALUE).getString(0);
    }

    @Override
    public void close() {
        try (arena) {
            releases.forEach(Runnable::run);
        }
    }
}
