package dev.reseat.ui.connect.model;

import dev.reseat.tunnel.Installation;
import dev.reseat.tunnel.Pod;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.TunnelFailure;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Tunnel;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// Asks the user's `kubectl` for contexts, namespaces and pods, and fills in what the form lacks. Only a user's action in the
/// Kubernetes fields starts it, never a connection that is merely shown. FX thread only.
public final class PodSearch {
    /// Each namespace costs one run of kubectl.
    private static final int MOST_SEARCHED = 12;

    private final Form form;
    private final RouteForm route;
    private final Tunnels tunnels;
    private final Prompts prompts;
    private final Runnable answered;
    private final Attempt attempt;
    private final ObjectProperty<List<String>> contexts = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<List<String>> namespaces = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<List<String>> pods = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<Optional<ServerDescription>> status =
            new SimpleObjectProperty<>(Optional.empty());
    private List<Installation> installations = List.of();

    private interface Question<T> {
        T ask() throws TunnelFailure;
    }

    private record Found(String namespace, List<Installation> installations) {}

    PodSearch(Form form, UiServices services) {
        this.form = form;
        this.route = form.route();
        this.tunnels = services.tunnels();
        this.prompts = services.prompts();
        this.answered = services.prompts()::forgetLines;
        this.attempt = new Attempt(services.threads());
    }

    /// Lists the contexts and goes on with the typed one, or else with kubectl's current one.
    void begin() {
        stop();
        ask(
                tunnels::contexts,
                all -> {
                    contexts.set(all);
                    form.contexts().set(all);
                    if (route.context().get().isBlank() && all.isEmpty()) {
                        showStatus(Messages.text("connect.kubernetes.noContext"), Tone.ATTENTION);
                        return;
                    }
                    if (route.context().get().isBlank()) {
                        route.context().set(all.getFirst());
                    }
                    listNamespaces();
                });
    }

    /// Begins unless kubectl has been asked for this connection already.
    public void beginOnce() {
        if (status.get().isEmpty()) {
            begin();
        }
    }

    /// Searches the context that the user has just entered. Namespace and pod were another context's.
    public void contextChanged() {
        attempt.cancel();
        namespaces.set(List.of());
        route.namespace().set("");
        forgetPods();
        listNamespaces();
    }

    public void namespaceChanged() {
        attempt.cancel();
        forgetPods();
        listPods();
    }

    private void forgetPods() {
        installations = List.of();
        pods.set(List.of());
        route.pod().set("");
    }

    private void listNamespaces() {
        String context = route.context().get().strip();
        ask(
                () -> allowedNamespaces(context),
                all -> {
                    namespaces.set(all);
                    if (route.namespace().get().isBlank()) {
                        ask(() -> search(context, all), this::take);
                    } else {
                        listPods();
                    }
                });
    }

    private List<String> allowedNamespaces(String context) throws TunnelFailure {
        try {
            return tunnels.namespaces(context, prompts);
        } catch (TunnelFailure e) {
            if (e.kind() == TunnelFailure.Kind.FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    /// Finds a namespace with a server: the context's own, then those named like one, then the others. Blocks.
    private Optional<Found> search(String context, List<String> all) throws TunnelFailure {
        Stream<String> likely =
                all.isEmpty()
                        ? Stream.of("vault", "openbao")
                        : all.stream()
                                .filter(name -> name.contains("vault") || name.contains("bao"));
        List<String> candidates =
                Stream.of(
                                Stream.of(tunnels.usualNamespace(context))
                                        .filter(own -> !own.equals("default")),
                                likely,
                                Stream.of("default"),
                                all.stream().filter(name -> !name.startsWith("kube-")))
                        .flatMap(names -> names)
                        .distinct()
                        .limit(MOST_SEARCHED)
                        .toList();
        for (String namespace : candidates) {
            try {
                List<Installation> found = tunnels.installations(context, namespace, prompts);
                if (!found.isEmpty()) {
                    return Optional.of(new Found(namespace, found));
                }
            } catch (TunnelFailure e) {
                if (e.kind() != TunnelFailure.Kind.FORBIDDEN
                        && e.kind() != TunnelFailure.Kind.NO_NAMESPACE) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    private void take(Optional<Found> found) {
        if (!route.namespace().get().isBlank()) {
            // The user has typed one meanwhile.
            listPods();
        } else if (found.isPresent()) {
            route.namespace().set(found.get().namespace());
            take(found.get().installations());
        } else {
            showStatus(Messages.text("connect.kubernetes.noNamespace"), Tone.ATTENTION);
        }
    }

    private void listPods() {
        String context = route.context().get().strip();
        String namespace = route.namespace().get().strip();
        ask(
                () -> tunnels.installations(context, namespace, prompts),
                found -> {
                    if (namespace.equals(route.namespace().get().strip())) {
                        take(found);
                    }
                });
    }

    private void take(List<Installation> found) {
        installations = found;
        String context = route.context().get().strip();
        String namespace = route.namespace().get().strip();
        List<Pod> all = found.stream().flatMap(each -> each.pods().stream()).toList();
        all.forEach(pod ->
                form.locate(
                        new Tunnel.Kubernetes(context, namespace, pod.name()),
                        pod.addressIn(namespace)));
        pods.set(all.stream().map(Pod::name).toList());
        if (all.isEmpty()) {
            showStatus(Messages.text("connect.kubernetes.noPod", namespace), Tone.ATTENTION);
            return;
        }
        if (route.pod().get().isBlank() && found.size() > 1) {
            // A guess would send the token to a cluster that the user may not mean.
            String names = found.stream().map(Installation::name).collect(Collectors.joining(", "));
            showStatus(Messages.text("connect.kubernetes.several", names), Tone.ATTENTION);
            return;
        }
        if (route.pod().get().isBlank()) {
            route.pod()
                    .set(
                            all.stream()
                                    .filter(Pod::running)
                                    .findFirst()
                                    .orElse(all.getFirst())
                                    .name());
        }
        podChanged();
    }

    /// Describes the cluster of the pod that the form has now.
    public void podChanged() {
        String typed = route.pod().get().strip();
        Optional<Installation> own =
                installations.stream()
                        .filter(each -> each.pods().stream().map(Pod::name).anyMatch(typed::equals))
                        .findFirst();
        if (own.isEmpty()) {
            if (!installations.isEmpty()) {
                showStatus(Messages.text("connect.kubernetes.later"), Tone.NEUTRAL);
            }
            return;
        }
        List<Pod> members = own.get().pods();
        long running = members.stream().filter(Pod::running).count();
        String others =
                installations.stream()
                        .filter(each -> !each.equals(own.get()))
                        .map(Installation::name)
                        .collect(Collectors.joining(", "));
        String sentence =
                Messages.text(
                        "connect.kubernetes.found", own.get().name(), running, members.size());
        showStatus(
                others.isEmpty()
                        ? sentence
                        : Messages.text("connect.kubernetes.more", sentence, others),
                running == members.size() && others.isEmpty() ? Tone.SUCCESS : Tone.ATTENTION);
    }

    private <T> void ask(Question<T> question, Consumer<T> then) {
        showStatus(Messages.text("connect.kubernetes.asking"), Tone.NEUTRAL);
        attempt.begin(() -> {
            try {
                T answer = question.ask();
                return new Attempt.Result(() -> {
                    answered.run();
                    then.accept(answer);
                });
            } catch (TunnelFailure e) {
                return new Attempt.Result(() -> failed(e));
            }
        });
    }

    private void failed(TunnelFailure why) {
        switch (why.kind()) {
            case BAD_NAME -> showStatus(why.sentence(), Tone.NEUTRAL);
            case FORBIDDEN ->
                    showStatus(
                            Messages.text("connect.kubernetes.unlisted", why.sentence()),
                            Tone.ATTENTION);
            default -> {
                FormFix again =
                        new FormFix(Messages.text("connect.kubernetes.again"), false, _ -> begin());
                status.set(Optional.of(ServerDescription.of(Problem.of(why).solvedBy(again))));
            }
        }
    }

    private void showStatus(String sentence, Tone tone) {
        status.set(Optional.of(ServerDescription.of(new Notice(sentence, "", tone))));
    }

    /// Ends kubectl and forgets its answers.
    void stop() {
        attempt.cancel();
        installations = List.of();
        Stream.of(contexts, namespaces, pods).forEach(names -> names.set(List.of()));
        status.set(Optional.empty());
    }

    public ObservableValue<List<String>> contexts() {
        return contexts;
    }

    public ObservableValue<List<String>> namespaces() {
        return namespaces;
    }

    public ObservableValue<List<String>> pods() {
        return pods;
    }

    /// The newest answer; empty if kubectl hasn't been asked.
    ObservableValue<Optional<ServerDescription>> status() {
        return status;
    }
}
