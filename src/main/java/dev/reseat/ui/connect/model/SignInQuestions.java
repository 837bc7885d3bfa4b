package dev.reseat.ui.connect.model;

import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javafx.beans.property.ReadOnlyObjectProperty;

/// Shows the questions of a running sign-in, the newest first.
public final class SignInQuestions implements SignInQuestion.Asker {
    private static final String UNENCRYPTED = "connect.unencrypted";

    private final Preferences remembered;
    private final FxValue<Optional<Asked>> shown;
    private final Deque<Asked> open = new ArrayDeque<>();

    public record Asked(SignInQuestion question, CompletableFuture<String> answer) {}

    SignInQuestions(UiServices services) {
        remembered = services.remembered();
        shown = new FxValue<>(Optional.empty(), services.threads().fx());
    }

    @Override
    public CompletableFuture<String> apply(SignInQuestion question) {
        if (question instanceof SignInQuestion.SendUnencrypted(NodeAddress server)) {
            return unencrypted(server, question);
        }
        return ask(question);
    }

    private CompletableFuture<String> ask(SignInQuestion question) {
        Asked asked = new Asked(question, new CompletableFuture<>());
        change(() -> open.push(asked));
        var _ = asked.answer().whenComplete((_, _) -> change(() -> open.remove(asked)));
        return asked.answer();
    }

    private synchronized void change(Runnable change) {
        change.run();
        shown.publish(Optional.ofNullable(open.peek()));
    }

    /// Asks once for each address.
    private CompletableFuture<String> unencrypted(NodeAddress server, SignInQuestion question) {
        String accepted = remembered.read(UNENCRYPTED).orElse("");
        if (accepted.lines().anyMatch(server.value()::equals)) {
            return CompletableFuture.completedFuture("");
        }
        CompletableFuture<String> answer = ask(question);
        String agreed = (accepted + "\n" + server.value()).strip();
        var _ = answer.thenRun(() -> remembered.keep(UNENCRYPTED, agreed));
        return answer;
    }

    /// The question to answer now.
    public ReadOnlyObjectProperty<Optional<Asked>> property() {
        return shown.property();
    }
}
