package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The user's consent to a plan. Every change of a server needs one.
///
/// @param reviewed true if the user has seen this very plan. Otherwise the user agrees to whichever plan its choice gives when it
///     is sent, as an unattended reload does.
/// @param accepted the risks that the user has accepted. See [#risks(ReloadPlan)].
/// @param historyChecks the same for [Session#historyChecks(ReloadPlan)]
/// @param name the connection's name as the user typed it; may be empty. See [Session#needsName(ReloadPlan)].
/// @param ticket for the report; may be empty
public record Approval(
        ReloadPlan plan,
        boolean reviewed,
        Set<Check.Code> accepted,
        Set<HistoryCheck.Code> historyChecks,
        String name,
        String ticket) {
    /// The codes that [#risks(ReloadPlan)] can have.
    public static final List<Check.Code> RISKS =
            Stream.of(Check.OVERRIDES, Check.MAY_NEED_OVERRIDE, List.of(Check.Code.UNSEEN_NODES))
                    .flatMap(List::stream)
                    .toList();

    public Approval {
        accepted = Set.copyOf(accepted);
        historyChecks = Set.copyOf(historyChecks);
    }

    /// Approves a reviewed plan, but none of its risks.
    public static Approval of(ReloadPlan plan) {
        return new Approval(plan, true, Set.of(), Set.of(), "", "");
    }

    /// Returns the checks of a plan that prevent it unless the user accepts their codes.
    public static List<Check> risks(ReloadPlan plan) {
        return Stream.concat(
                        plan.checks().stream().filter(Check::fails),
                        plan.unseenNodeChecks().stream())
                .toList();
    }

    public Approval unreviewed() {
        return new Approval(plan, false, accepted, historyChecks, name, ticket);
    }

    public Approval accepting(Collection<Check.Code> more) {
        return new Approval(
                plan,
                reviewed,
                Stream.concat(accepted.stream(), more.stream()).collect(Collectors.toSet()),
                historyChecks,
                name,
                ticket);
    }

    public Approval despite(Set<HistoryCheck.Code> codes) {
        return new Approval(plan, reviewed, accepted, codes, name, ticket);
    }

    /// Returns the plan with the parts of this approval that its run needs.
    ReloadPlan toRun() {
        ReloadPlan noted = plan.noted(ticket);
        if (accepted.contains(Check.Code.STANDBY_MAY_RESTART)) {
            noted = noted.acceptingRestartDamage();
        }
        return accepted.contains(Check.Code.UNSEEN_NODES) ? noted.acceptingMissingReports() : noted;
    }

    /// Returns the same approval for the plan that is sent.
    Approval on(ReloadPlan sent) {
        return new Approval(sent, true, accepted, historyChecks, name, ticket);
    }

    public Approval named(String typed) {
        return new Approval(plan, reviewed, accepted, historyChecks, typed, ticket);
    }

    public Approval noted(String text) {
        return new Approval(plan, reviewed, accepted, historyChecks, name, text);
    }
}
