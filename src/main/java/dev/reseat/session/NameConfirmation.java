package dev.reseat.session;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.plugins.PluginType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The plugin versions for which the user has typed the name of a production connection. Registering,
/// rehearsing and moving to a version is one task, so the name is asked once for all three. Thread-safe.
final class NameConfirmation {
    /// After that, the user may have turned to something else.
    private static final Duration LONGEST = Duration.ofMinutes(30);

    private final InstantSource clock;
    private Set<Version> versions = Set.of();
    private Instant named = Instant.MIN;

    private record Version(PluginType type, String plugin, String version) {}

    NameConfirmation(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns true if a plan does nothing but bring these versions. A registration never does, because it may give the same
    /// version another program.
    synchronized boolean includes(ReloadPlan plan) {
        Duration since = Duration.between(named, clock.instant());
        return !(plan.choice().target() instanceof ReloadTarget.CatalogEntry)
                && !since.isNegative()
                && since.compareTo(LONGEST) < 0
                && versions(plan).filter(v -> !v.isEmpty() && versions.containsAll(v)).isPresent();
    }

    /// Notes that the user has approved a registration or a rehearsal.
    synchronized void prepare(ReloadPlan plan) {
        if (!includes(plan)) {
            versions = versions(plan).orElse(Set.of());
            named = clock.instant();
        }
    }

    synchronized void end() {
        versions = Set.of();
    }

    /// Returns the versions that a plan brings. Empty if it does anything else.
    private static Optional<Set<Version>> versions(ReloadPlan plan) {
        return switch (plan.choice().target()) {
            case ReloadTarget.CatalogEntry e ->
                    Optional.of(Set.of(new Version(e.type(), e.name(), e.build().version())))
                            .filter(_ -> !e.removes());
            case ReloadTarget.Connections c ->
                    Optional.of(Set.of(new Version(PluginType.DATABASE, c.plugin(), c.version())));
            case ReloadTarget.OfMounts _, ReloadTarget.OfPlugin _ -> ofMounts(plan);
            case ReloadTarget.ActiveNode _, ReloadTarget.Rehearsal _ -> Optional.empty();
        };
    }

    private static Optional<Set<Version>> ofMounts(ReloadPlan plan) {
        Set<Version> versions = new HashSet<>();
        for (PlannedMount m : plan.mounts()) {
            switch (m.expectation()) {
                case ExpectedBuild.Changes(var to) ->
                        versions.add(new Version(m.path().type(), m.plugin(), to.version()));
                case ExpectedBuild.SameBinary(var same) ->
                        versions.add(new Version(m.path().type(), m.plugin(), same.version()));
                case ExpectedBuild.Builtin _, ExpectedBuild.Unknown _ -> {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(versions);
    }
}
