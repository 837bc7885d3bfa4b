package dev.reseat.ui.details;

import dev.reseat.session.Connection;
import dev.reseat.session.SavedTestReads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The read that tests the shown mount. Tries it on request, and saves one that works. FX thread only.
final class TestReadModel extends BackgroundQuery<TestReadModel.Shown> {
    private final SavedTestReads reads;
    private final Function<MountPath, List<MountPath>> others;

    /// The last typed paths. A late answer about an earlier path isn't saved.
    private final Map<Subject, TestRead> newest = new ConcurrentHashMap<>();

    private Optional<ClusterSnapshot> snapshot = Optional.empty();

    /// The mount, and the connection for which its read is saved.
    record Subject(Connection on, MountPath mount) {}

    /// @param of empty if no mount is shown
    /// @param said the result of the last attempt, as a sentence; empty for none
    record Shown(Optional<Subject> of, String said, Tone tone, boolean trying) {
        static final Shown NOTHING = new Shown(Optional.empty(), "", Tone.NEUTRAL, false);
    }

    TestReadModel(UiServices services) {
        this(services, _ -> List.of());
    }

    /// @param others lists the mounts that get the same read as a mount
    TestReadModel(UiServices services, Function<MountPath, List<MountPath>> others) {
        super(services, Shown.NOTHING);
        this.others = others;
        reads = new SavedTestReads(services.remembered());
    }

    /// Shows another mount. Keeps the result of the last attempt if it is the same one.
    void show(MountPath mount, ClusterSnapshot newest, Optional<Connection> on) {
        snapshot = Optional.of(newest);
        Optional<Subject> subject = on.map(c -> new Subject(c, mount));
        if (!subject.equals(get().of())) {
            set(new Shown(subject, "", Tone.NEUTRAL, false));
        }
    }

    /// The saved path of the shown mount; empty if there is none.
    String saved() {
        return get().of().flatMap(s -> reads.of(s.on(), s.mount())).map(TestRead::path).orElse("");
    }

    /// Sends the read once and saves it if it works. An empty path removes the saved one.
    void attempt(String typed) {
        get().of().ifPresent(subject -> attempt(subject, typed.strip()));
    }

    private void attempt(Subject subject, String path) {
        TestRead last = newest.get(subject);
        if (get().trying() && last != null && last.path().equals(path)) {
            // a double click
            return;
        }
        newest.remove(subject);
        if (path.isEmpty()) {
            reads.share(
                    subject.on(), subject.mount(), Optional.empty(), others.apply(subject.mount()));
            showResult(subject, Messages.text("details.test.none"), Tone.NEUTRAL);
            return;
        }
        Optional<TestRead> read = TestRead.of(subject.mount(), path);
        if (read.isEmpty()) {
            showResult(
                    subject, Messages.text("details.test.outside", subject.mount()), Tone.DANGER);
        } else if (!read.get().harmless(subject.mount())) {
            showResult(subject, Messages.text("details.test.effects"), Tone.DANGER);
        } else {
            newest.put(subject, read.get());
            NodeAddress node =
                    snapshot.flatMap(ClusterSnapshot::active)
                            .map(Node::asked)
                            .orElse(subject.on().address());
            List<MountPath> also = others.apply(subject.mount());
            ask(() -> result(subject, node, read.get(), also), a -> shown(subject, read.get(), a));
        }
    }

    private TestResult result(
            Subject subject, NodeAddress node, TestRead read, List<MountPath> also) {
        TestResult result = subject.on().cluster().test(node, read);
        if (result instanceof TestResult.Works && read.equals(newest.get(subject))) {
            reads.share(subject.on(), subject.mount(), Optional.of(read), also);
        }
        return result;
    }

    private void showResult(Subject subject, String sentence, Tone tone) {
        set(new Shown(Optional.of(subject), sentence, tone, false));
    }

    private static Shown shown(Subject subject, TestRead read, Answers<TestResult> answers) {
        boolean works = answers.first().filter(TestResult.Works.class::isInstance).isPresent();
        String said =
                answers.first()
                        .map(result -> sentence(read, result))
                        .orElse(answers.going() ? "" : Messages.text("details.raw.nothing"));
        Tone tone = answers.going() ? Tone.NEUTRAL : works ? Tone.SUCCESS : Tone.DANGER;
        return new Shown(Optional.of(subject), said, tone, answers.going());
    }

    private static String sentence(TestRead read, TestResult result) {
        return switch (result) {
            case TestResult.Works _ -> Messages.text("details.test.works");
            case TestResult.Fails f when f.status() == 404 ->
                    Messages.text("details.test.nothing", read);
            case TestResult.Fails f when f.status() == 405 ->
                    Messages.text(read.lists() ? "details.test.noList" : "details.test.listOnly");
            case TestResult.Fails f -> Messages.text("details.test.fails", f.words());
            case TestResult.Unclear u -> Messages.text("details.test.unclear", u.why());
        };
    }
}
