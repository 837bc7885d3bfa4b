package dev.reseat.profile;

import dev.reseat.app.system.NativeLibraries;
import java.io.IOException;
import java.util.List;

/// Tries the keychain of this computer with an entry of its own. `check-keychain.sh` patches it into the program's module.
final class KeychainCheck {
    private static final String ENTRY = "Reseat: https://check.invalid CORP\\jörg";

    private KeychainCheck() {}

    public static void main(String[] args) throws IOException {
        NativeLibraries.find();
        SystemKeychain keychain = new SystemKeychain();
        for (String secret : List.of("pä\"\\s+%s", "x".repeat(SystemKeychain.longest()), "")) {
            keychain.store(ENTRY, secret);
            if (!keychain.read(ENTRY).equals(secret)) {
                throw new AssertionError("another secret came back");
            }
        }
        System.out.println("The keychain stores, replaces and deletes a secret.");
    }
}
