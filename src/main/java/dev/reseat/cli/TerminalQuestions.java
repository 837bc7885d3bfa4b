package dev.reseat.cli;

import dev.reseat.text.HiddenCharacters;
import dev.reseat.tunnel.Prompts;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Asks on the terminal what a sign-in or a tunnel needs. Without a terminal, every question is canceled.
final class TerminalQuestions implements SignInQuestion.Asker, Prompts {
    private final CommandEnvironment environment;
    private final boolean allowHttp;
    private volatile CommandFailure unanswered =
            new CommandFailure(
                    CommandFailure.Code.NO_SECRET,
                    "The sign-in needs an answer on a terminal. A second factor can also come from VAULT_MFA.");

    TerminalQuestions(CommandEnvironment environment, boolean allowHttp) {
        this.environment = environment;
        this.allowHttp = allowHttp;
    }

    /// Explains a canceled sign-in.
    CommandFailure unanswered() {
        return unanswered;
    }

    @Override
    public CompletableFuture<String> apply(SignInQuestion question) {
        return switch (question) {
            case SignInQuestion.SendUnencrypted(NodeAddress server) ->
                    answer(allowUnencrypted(server));
            case SignInQuestion.OpenPage page -> elsewhere("Sign in at " + page.link());
            case SignInQuestion.AwaitPage page -> {
                String code = page.code().isEmpty() ? "" : " with the code " + page.code();
                yield elsewhere("Sign in at " + page.link() + code);
            }
            case SignInQuestion.Confirm confirm -> {
                String text =
                        "Confirm the sign-in with " + confirm.method() + ". " + confirm.number();
                yield elsewhere(text.strip());
            }
            case SignInQuestion.Passcode code ->
                    answer(ask("Enter the code of " + code.method() + ":", true));
            case SignInQuestion.SelectFactor(var allowed) -> answer(chooseFactor(allowed));
        };
    }

    private Optional<String> allowUnencrypted(NodeAddress server) {
        if (allowHttp) {
            return Optional.of("yes");
        }
        unanswered =
                new CommandFailure(
                        CommandFailure.Code.UNENCRYPTED,
                        "The connection to %s isn’t encrypted, so others on the network could read your secrets. Use https, or add --allow-http."
                                .formatted(server));
        return Optional.empty();
    }

    private Optional<String> chooseFactor(List<SignInQuestion.Factor> allowed) {
        String names =
                allowed.stream().map(SignInQuestion.Factor::name).collect(Collectors.joining(", "));
        Optional<String> typed = ask("Choose a second factor (" + names + "):", false);
        if (typed.isEmpty()) {
            return Optional.empty();
        }
        return allowed.stream()
                .filter(factor -> factor.name().equalsIgnoreCase(typed.get().strip()))
                .findFirst()
                .map(SignInQuestion.Factor::id);
    }

    /// Tells what to do in a browser or on a phone. The sign-in ends the question.
    private CompletableFuture<String> elsewhere(String instruction) {
        environment.err(Output.harmless(instruction));
        return new CompletableFuture<>();
    }

    private static CompletableFuture<String> answer(Optional<String> given) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        given.ifPresentOrElse(answer::complete, () -> answer.cancel(false));
        return answer;
    }

    @Override
    public Optional<String> ask(String question, boolean secret) {
        String shown = HiddenCharacters.inText(question.strip()) + " ";
        return environment
                .keyboard()
                .flatMap(keys -> secret ? keys.secret(shown) : keys.line(shown));
    }

    @Override
    public void tell(String program, String line) {
        environment.err(Output.harmless(line));
    }
}
