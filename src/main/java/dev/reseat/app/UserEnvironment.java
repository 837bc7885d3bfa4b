package dev.reseat.app;

import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.Keychain;
import dev.reseat.profile.SystemKeychain;
import dev.reseat.tunnel.Tunnels;
import java.io.IOException;
import java.util.Map;

/// Everything that the window takes from its user and their computer.
///
/// @param tunnels runs the user's kubectl and ssh
record UserEnvironment(
        Directories folders,
        Map<String, String> variables,
        Defaults defaults,
        Keychain keychain,
        Tunnels tunnels) {
    static UserEnvironment of(
            Directories folders, Map<String, String> variables, Defaults defaults) {
        return new UserEnvironment(
                folders, variables, defaults, new SystemKeychain(), Tunnels.ofUser(variables));
    }

    /// Keeps only Reseat's own folders. Replaces the home too, because it has the token file and names the token helper.
    static UserEnvironment isolated(Directories folders) {
        return new UserEnvironment(
                new Directories(
                        folders.state().resolve("home"), folders.settings(), folders.state()),
                Map.of(),
                Defaults.NONE,
                new NoKeychain(),
                new Tunnels(Map.of()));
    }

    /// Leaves out the variables, which can hold a token.
    @Override
    public String toString() {
        return folders.toString();
    }

    private static final class NoKeychain implements Keychain {
        @Override
        public String read(String entry) {
            return "";
        }

        @Override
        public void store(String entry, String secret) throws IOException {
            throw new IOException("there is none");
        }
    }
}
