package dev.reseat.practice.state;

import dev.reseat.practice.http.Answer;

/// Aborts a request with an error answer.
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Answer answer;

    public Refused(int status, String... errors) {
        super("status " + status);
        this.answer = JsonAnswers.errors(status, errors);
    }

    public Answer answer() {
        return answer;
    }

    public static Refused unsupportedPath() {
        return new Refused(404, ErrorEnvelope.around("unsupported path"));
    }
}
