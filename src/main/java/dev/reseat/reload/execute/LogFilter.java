package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent.Says;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.LogLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the log lines that are about a step. All others belong to other people, and are dropped. Pure.
final class LogFilter {
    /// Stands for no mount of the plan.
    static final int NONE = -1;

    private final ReloadPlan plan;
    private final Step step;
    private final Map<String, Integer> byAccessor = new HashMap<>();
    private final Map<String, Integer> byPath = new HashMap<>();
    private final Set<String> external = new HashSet<>();

    /// @param mount an index into [ReloadPlan#mounts()], or [#NONE]
    record Kept(int mount, Says says, String text) {}

    LogFilter(ReloadPlan plan, Step step) {
        this.plan = plan;
        this.step = step;
        for (int m : step.mounts()) {
            PlannedMount mount = plan.mounts().get(m);
            byPath.put(mount.path().value(), m);
            if (!mount.accessor().isEmpty()) {
                byAccessor.put(mount.accessor(), m);
            }
            if (mount.external()) {
                external.add(mount.plugin());
            }
        }
    }

    Optional<Kept> keep(LogLine line) {
        return switch (line.kind()) {
            case RELOADED -> reloaded(line).map(m -> new Kept(m, Says.RESTART, line.text()));
            case EXITED ->
                    loggingMount(line)
                            .map(m -> new Kept(m, Says.RESTART, line.text()))
                            .or(() -> other(line));
            case CORE_RESTART ->
                    Optional.of(
                            new Kept(
                                    NONE,
                                    Says.CORE_RESTART,
                                    line.error().isEmpty() ? line.message() : line.error()));
            case HANDOVER -> Optional.of(new Kept(NONE, Says.OTHER, line.text()));
            case OTHER -> other(line);
        };
    }

    /// A reload by name can log the plugin instead of the accessor. Its path lacks `auth/`, so it must fit only one mount.
    private Optional<Integer> reloaded(LogLine line) {
        Integer named = byAccessor.get(line.plugin());
        if (named != null) {
            return Optional.of(named);
        }
        if (!step.byName()
                || (line.namespace() != null
                        && !line.namespace().equals(plan.origin().namespace()))) {
            return Optional.empty();
        }
        List<Integer> fitting =
                Stream.of(line.path(), "auth/" + line.path())
                        .flatMap(path -> Stream.ofNullable(byPath.get(path)))
                        .filter(m -> plan.mounts().get(m).plugin().equals(line.plugin()))
                        .toList();
        return fitting.size() == 1 ? Optional.of(fitting.getFirst()) : Optional.empty();
    }

    /// Finds the mount whose logger wrote a line. A shared process logs as the mount that started it.
    private Optional<Integer> loggingMount(LogLine line) {
        return line.module().stream()
                .flatMap(part -> Stream.ofNullable(byAccessor.get(part)))
                .findFirst();
    }

    private Optional<Kept> other(LogLine line) {
        Says says =
                switch (line.level()) {
                    case ERROR -> Says.ERROR;
                    case WARNING -> Says.WARNING;
                    case INFO -> Says.OTHER;
                };
        // Such a process may serve only other mounts, so its routine lines are dropped.
        boolean sharedProcess =
                says != Says.OTHER
                        && line.module().size() > 2
                        && external.contains(line.module().get(1));
        boolean oldSdk = says == Says.ERROR && PluginErrorGuide.oldSdk(line.text());
        return loggingMount(line)
                .or(() -> rolledBack(line))
                .or(() -> sharedProcess || oldSdk ? Optional.of(NONE) : Optional.empty())
                .map(mount -> new Kept(mount, says, line.text()));
    }

    /// The periodic rollback is often the first to meet a broken plugin. It names the whole path.
    private Optional<Integer> rolledBack(LogLine line) {
        return line.module().equals(List.of("rollback")) && plan.origin().namespace().root()
                ? Optional.ofNullable(byPath.get(line.path()))
                : Optional.empty();
    }
}
