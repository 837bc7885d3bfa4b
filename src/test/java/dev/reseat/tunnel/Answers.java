package dev.reseat.tunnel;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/// A user who gives these answers in order, and then cancels.
public final class Answers implements Prompts {
    record Question(String text, boolean secret) {}

    final List<Question> asked = new CopyOnWriteArrayList<>();
    final List<String> told = new CopyOnWriteArrayList<>();
    private final Queue<String> answers;

    public Answers(String... answers) {
        this.answers = new ConcurrentLinkedQueue<>(List.of(answers));
    }

    @Override
    public Optional<String> ask(String question, boolean secret) {
        asked.add(new Question(question, secret));
        return Optional.ofNullable(answers.poll());
    }

    @Override
    public void tell(String program, String line) {
        told.add(line);
    }
}
