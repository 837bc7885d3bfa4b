package dev.reseat.tunnel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SshAnswersTest {
    /// Returns the answers that one ssh gets for the same question.
    private static List<String> login(
            SshAnswers answers, boolean secret, int questions, boolean succeeds) {
        SshAnswers.Login login = answers.login(() -> {}, () -> {});
        List<String> given =
                Stream.generate(() -> login.ask("Code:", secret).orElseThrow())
                        .limit(questions)
                        .toList();
        if (succeeds) {
            login.succeeded();
        }
        return given;
    }

    @Test
    void aOneTimeCodeIsRepeatedOnlyOnce() {
        SshAnswers answers = new SshAnswers(new Answers("1", "2", "3", "4"));

        assertEquals(List.of("1"), login(answers, true, 1, true));
        assertEquals(List.of("1", "2"), login(answers, true, 2, true));
        assertEquals(List.of("3"), login(answers, true, 1, true));
        assertEquals(List.of("4"), login(answers, true, 1, true));
    }

    @Test
    void anAnswerOfAFailedLoginIsForgotten() {
        SshAnswers answers = new SshAnswers(new Answers("old", "new"));

        assertEquals(List.of("old"), login(answers, true, 1, true));
        assertEquals(List.of("old"), login(answers, true, 1, false));
        assertEquals(List.of("new"), login(answers, true, 1, true));
    }

    @Test
    void consentIsNeverRepeated() {
        SshAnswers answers = new SshAnswers(new Answers("yes", "no"));

        assertEquals(List.of("yes"), login(answers, false, 1, true));
        assertEquals(List.of("no"), login(answers, false, 1, true));
    }
}
