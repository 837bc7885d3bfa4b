package dev.reseat.profile;

import java.lang.reflect.Field;
import java.util.Arrays;

/// Mends a buffer overflow in credential-secure-storage 1.0.3. Its `SecretSchema` has room for 4 attributes, but libsecret counts
/// references in a field behind the 32nd. That changes other memory, and now and then crashes the process.
final class LibsecretSchema {
    private static final String OWNER =
            "com.microsoft.credentialstorage.implementation.posix.libsecret.LibSecretBackedSecureStore";

    /// The 32 attributes of the C struct, and 4 more that cover its reserved fields with zeros.
    private static final int SLOTS = 36;

    private LibsecretSchema() {}

    /// Gives the schema its full size. Must come before the library's first use, which fixes that size. Needs the `--add-opens` of
    /// `packaging/java.args`.
    static synchronized void pad() {
        try {
            Field field = Class.forName(OWNER).getDeclaredField("SCHEMA");
            field.setAccessible(true);
            Object schema = field.get(null);
            if (schema == null) {
                // This system has no libsecret.
                return;
            }
            Field attributes = schema.getClass().getField("attributes");
            Object[] slots = (Object[]) attributes.get(schema);
            if (slots.length < SLOTS) {
                attributes.set(schema, Arrays.copyOf(slots, SLOTS));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the keychain library has changed", e);
        }
    }
}
