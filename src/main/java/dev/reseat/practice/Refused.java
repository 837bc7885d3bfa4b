package dev.reseat.practice;

import dev.reseat.practice.http.Answer;

/// Aborts a request with an error answer.
final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Answer answer;

    Refused(int status, String... errors) {
        super("status " + status);
        this.answer = JsonAnswers.errors(status, errors);
    }

    Answer answer() {
        return answer;
    }

    static Refused unsupportedPath() {
        return new Refused(404, ErrorEnvelope.around("unsupported path"));
    }
}
