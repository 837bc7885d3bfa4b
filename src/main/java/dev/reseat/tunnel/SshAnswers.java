package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Answers ssh's questions for one tunnel. Each change logs in again, so secrets that have worked are cached in memory.
///
/// If ssh repeats a question after a cached answer, that was a one-time code. The user is then asked each time.
final class SshAnswers {
    private final Prompts prompts;
    private final Map<String, String> cached = new ConcurrentHashMap<>();
    private final Set<String> oneTime = ConcurrentHashMap.newKeySet();

    SshAnswers(Prompts prompts) {
        this.prompts = prompts;
    }

    /// @param asking runs before the user is asked
    /// @param cancel ends ssh, which would otherwise try an empty password
    Login login(Runnable asking, Runnable cancel) {
        return new Login(asking, cancel);
    }

    /// The questions of one ssh process.
    final class Login implements Prompts {
        private final Runnable asking;
        private final Runnable cancel;
        private final Map<String, String> typed = new HashMap<>();
        private final Set<String> repeated = new HashSet<>();
        private volatile Optional<TunnelFailure> canceled = Optional.empty();

        private Login(Runnable asking, Runnable cancel) {
            this.asking = asking;
            this.cancel = cancel;
        }

        @Override
        public Optional<String> ask(String question, boolean secret) {
            Optional<String> known = recall(question);
            if (known.isPresent()) {
                return known;
            }
            asking.run();
            Optional<String> answer = prompts.ask(question, secret);
            if (answer.isEmpty()) {
                canceled = Optional.of(unanswered(question, secret));
                cancel.run();
            } else if (secret) {
                note(question, answer.get());
            }
            return answer;
        }

        private static TunnelFailure unanswered(String question, boolean secret) {
            if (secret) {
                return new TunnelFailure(
                        Kind.CANCELED, "ssh asked a question that got no answer.", question);
            }
            return new TunnelFailure(
                    Kind.HOST_KEY,
                    "The bastion’s host key is unknown and wasn’t accepted.",
                    question);
        }

        /// Forgets the answer until this login succeeds, so that a wrong one is tried only once.
        private synchronized Optional<String> recall(String question) {
            if (repeated.contains(question)) {
                oneTime.add(question);
            }
            Optional<String> known = Optional.ofNullable(cached.remove(question));
            known.ifPresent(answer -> {
                repeated.add(question);
                typed.put(question, answer);
            });
            return known;
        }

        private synchronized void note(String question, String answer) {
            typed.put(question, answer);
        }

        @Override
        public void tell(String program, String line) {
            asking.run();
            prompts.tell(program, line);
        }

        synchronized void succeeded() {
            typed.keySet().removeAll(oneTime);
            cached.putAll(typed);
        }

        Optional<TunnelFailure> canceled() {
            return canceled;
        }
    }
}
