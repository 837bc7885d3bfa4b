package dev.reseat.profile;

import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.Login;
import dev.reseat.vault.signin.SignIn;
import dev.reseat.vault.signin.SignInQuestion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Applies the read-only marks of a `connections.json` to a program that keeps its own data elsewhere. Never writes that file.
/// Signs in twice to a marked cluster, so the login must be a token.
///
/// @param why receives a sentence if the connection becomes read-only
public record ReadOnlyMarks(SignIn signIn, Path file, Consumer<String> why) implements SignIn {
    @Override
    public Greeting greet(ServerAddress server, Consumer<ConnectionStep.Stage> begun) {
        return signIn.greet(server, begun);
    }

    @Override
    public Outcome signIn(ServerAddress server, Login login, SignInQuestion.Asker asker) {
        Outcome outcome = signIn.signIn(server, login, asker);
        if (!(outcome instanceof Outcome.SignedIn in)) {
            return outcome;
        }
        Optional<String> mark = mark(server, new ClusterIdentity(in.clusterId(), ""));
        if (mark.isEmpty()) {
            return outcome;
        }
        why.accept(mark.get());
        in.cluster().close();
        return signIn.signIn(
                new ServerAddress(
                        server.address(), server.namespace(), server.tls(), true, server.route()),
                login,
                asker);
    }

    private Optional<String> mark(ServerAddress server, ClusterIdentity found) {
        List<String> trouble = new ArrayList<>();
        List<SavedConnection> saved = ConnectionsFile.read(file, trouble::add).connections();
        if (!trouble.isEmpty()) {
            return Optional.of(
                    "%s can’t be read, so Reseat can’t tell whether you marked this cluster as read-only. Repair or remove the file."
                            .formatted(file));
        }
        SavedConnection used = SavedConnection.of(Map.of("address", server.address().value()));
        return saved.stream()
                .filter(other -> other.readOnly() && KnownClusters.leadsTo(other, used, found))
                .findFirst()
                .map(other ->
                        "Your connection %s marks this cluster as read-only."
                                .formatted(other.name()));
    }
}
