package dev.reseat.truth;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.Product;
import dev.reseat.servers.Steering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Everything about a run that can be chosen beforehand. The same seed gives the same scenario.
///
/// @param mounts what is mounted before the plan is made
/// @param rebuilt a mount whose program is registered again with another binary; -1 for none
/// @param chosen indexes of the mounts to reload, all of one namespace; the first one is hit by bad programs
/// @param byPlugin reload all mounts of the first chosen one's plugin by name
/// @param move Reseat sets the new version on the chosen mounts, batch by batch
record Scenario(
        long seed,
        List<LabMount> mounts,
        int rebuilt,
        List<Integer> chosen,
        boolean byPlugin,
        Reach reach,
        Pace pace,
        Fault fault,
        boolean move) {
    /// The one namespace below the root that has mounts.
    static final String CHILD = "team";

    private static final Fault.Deed[] WITHOUT_PINS = {
        Fault.Deed.TUNES, Fault.Deed.RELOADS, Fault.Deed.UNMOUNTS
    };

    private static final List<Fault> TWO_FAULTS =
            List.of(
                    uninitialised(Fault.Sequel.FAILOVER_BEFORE_ANSWER),
                    uninitialised(Fault.Sequel.RESTART),
                    uninitialised(Fault.Sequel.ANSWER_LOST),
                    uninitialised(Fault.Sequel.FAILOVER_AFTER_ANSWER),
                    uninitialised(Fault.Sequel.ANSWER_SPOILT),
                    new Fault.TwoFaults(
                            Fault.Harm.FAILS_TO_SET_UP, Fault.Sequel.FAILOVER_AFTER_ANSWER),
                    new Fault.TwoFaults(Fault.Harm.FAILS_TO_SET_UP, Fault.Sequel.ANSWER_LOST));

    private static final List<Fault.Harm> ON_STANDBYS =
            List.of(
                    Fault.Harm.FAILS_TO_INITIALISE,
                    Fault.Harm.WRITES_AT_START,
                    Fault.Harm.ALTERED,
                    Fault.Harm.FAILS_TO_SET_UP,
                    Fault.Harm.EXITS_AT_START);

    /// The harms that hit an active node too.
    private static final Fault.Harm[] ON_ANY_NODE =
            EnumSet.complementOf(EnumSet.of(Fault.Harm.WRITES_AT_START)).toArray(Fault.Harm[]::new);

    private static Fault uninitialised(Fault.Sequel sequel) {
        return new Fault.TwoFaults(Fault.Harm.FAILS_TO_INITIALISE, sequel);
    }

    /// Derives a scenario for a product. Every draw happens in a fixed order, whatever the cluster does.
    static Scenario of(long seed, Product product) {
        Scenario drawn = of(seed);
        return Prelude.instead(
                (product == Product.VAULT ? drawn.forVault() : drawn)
                        .varied(product)
                        .hidden(product));
    }

    /// Gives three of nine seeds a fault that no probe shows at once, two others two faults, and one a fault of all standbys.
    /// They take turns, so that any 45 seeds in a row have all.
    private Scenario hidden(Product product) {
        int turn = Math.floorMod(seed / 9, 4);
        boolean standbys = product == Product.OPENBAO;
        Fault.Who standby = turn % 2 == 0 ? Fault.Who.FIRST_STANDBY : Fault.Who.LAST_STANDBY;
        return switch (Math.floorMod(seed, 9)) {
            case 0 ->
                    with(
                            new Fault.Lags(
                                    Fault.Who.LAST_STANDBY,
                                    standbys
                                            ? List.of(Fault.Lag.values()).get(turn)
                                            : Fault.Lag.HARMLESS),
                            turn == 2);
            case 2 ->
                    with(
                            new Fault.BadProgram(
                                    standbys && turn < 3 ? standby : Fault.Who.ACTIVE,
                                    Fault.Harm.FAILS_TO_INITIALISE,
                                    0),
                            turn != 1);
            case 3 ->
                    standbys
                            ? with(
                                    new Fault.StandbysFail(
                                            ON_STANDBYS.get(
                                                    Math.floorMod(seed / 9, ON_STANDBYS.size()))),
                                    true)
                            : this;
            case 6 ->
                    with(
                            new Fault.SecondRun(
                                    turn < 3
                                            ? Fault.Harm.FAILS_TO_INITIALISE
                                            : Fault.Harm.FAILS_TO_SET_UP,
                                    turn % 2 == 1),
                            true);
            case 5 -> withTwoFaults(seed / 9 * 2);
            case 7 -> withTwoFaults(seed / 9 * 2 + 1);
            default -> this;
        };
    }

    /// Moves up to three mounts, a canary first. No other mount runs the new version: a new active node would start it there too,
    /// and tell nobody if that fails to initialize.
    private Scenario withTwoFaults(long turn) {
        List<LabMount> old =
                mounts.stream()
                        .map(m ->
                                new LabMount(
                                        m.namespace(),
                                        m.name(),
                                        m.plugin(),
                                        LabPlugin.OLD,
                                        LabPlugin.OLD))
                        .toList();
        List<Integer> near =
                IntStream.concat(IntStream.of(chosen.getFirst()), IntStream.range(0, old.size()))
                        .filter(i -> old.get(i).namespace().equals(first().namespace()))
                        .distinct()
                        .limit(3)
                        .boxed()
                        .toList();
        return new Scenario(seed, old, -1, near, false, reach, Pace.CAREFUL, fault, false)
                .with(TWO_FAULTS.get(Math.floorMod(turn, TWO_FAULTS.size())), true);
    }

    /// Reloads the chosen mounts on all nodes with another fault.
    ///
    /// @param moves true to move them to the new version; otherwise they start the binary that they run
    private Scenario with(Fault other, boolean moves) {
        List<LabMount> all = new ArrayList<>(unchanged().mounts());
        if (moves) {
            chosen.forEach(i -> all.set(i, mounts.get(i).moving(first().plugin())));
        }
        return new Scenario(
                seed,
                List.copyOf(all),
                -1,
                chosen,
                byPlugin && !moves,
                everywhere(seed),
                pace,
                other,
                moves);
    }

    /// Turns some scenarios into moves, and most faults into those that leave Reseat without an answer.
    private Scenario varied(Product product) {
        RandomGenerator random = new SplittableRandom(seed);
        Fault other =
                fault instanceof Fault.None || random.nextInt(3) == 0
                        ? fault
                        : silence(random, product);
        boolean moves =
                other instanceof Fault.CutOff
                        || (random.nextBoolean() && !(other instanceof Fault.DeadAtUnsealing));
        List<LabMount> all = new ArrayList<>(mounts);
        if (moves) {
            chosen.forEach(i -> all.set(i, mounts.get(i).moving(first().plugin())));
        }
        return new Scenario(
                seed,
                List.copyOf(all),
                rebuilt,
                chosen,
                byPlugin && !moves,
                reach,
                pace,
                other,
                moves);
    }

    private static Fault silence(RandomGenerator random, Product product) {
        Fault.Who who =
                product == Product.VAULT ? Fault.Who.ACTIVE : pick(random, Fault.Who.values());
        int step = random.nextInt(100);
        return switch (random.nextInt(10)) {
            case 0, 1 -> new Fault.Hangs(who, random.nextBoolean());
            case 2 -> new Fault.Unreachable(Fault.Who.LAST_STANDBY, random.nextBoolean(), -1);
            case 3 -> new Fault.Unreachable(who, random.nextBoolean(), step);
            case 4, 5 -> new Fault.Frozen(random.nextBoolean(), random.nextInt(3000));
            default -> new Fault.CutOff(pick(random, Fault.Cut.values()), step);
        };
    }

    /// The same without what Vault Community lacks: namespaces, and plugins on standbys.
    private Scenario forVault() {
        Random random = new Random(~seed * 0x9E3779B97F4A7C15L);
        List<LabMount> flat =
                mounts.stream()
                        .map(m -> new LabMount("", m.name(), m.plugin(), m.running(), m.next()))
                        .toList();
        return new Scenario(
                seed,
                flat,
                rebuilt,
                chosen,
                byPlugin,
                Reach.DEFAULT,
                pace,
                random.nextInt(4) == 0 ? new Fault.None() : vaultFault(random),
                false);
    }

    private static Fault vaultFault(Random random) {
        int soon = random.nextInt(2000);
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> {
                int slow = List.of(3, 9, 18).get(random.nextInt(3)) * 1000;
                yield new Fault.BadProgram(Fault.Who.ACTIVE, pick(random, ON_ANY_NODE), slow);
            }
            case 5, 6, 7, 8, 9, 10 ->
                    new Fault.LeadMoves(
                            pick(random, Fault.Blow.values()), random.nextBoolean(), soon);
            case 11, 12 -> new Fault.Pinned(random.nextBoolean() ? LabPlugin.OLD : LabPlugin.NEW);
            case 13, 14 -> new Fault.BadLine(pick(random, Fault.Line.values()), soon);
            case 15, 16 -> new Fault.SecondAdministrator(pick(random, Fault.Deed.values()), soon);
            case 17, 18 -> new Fault.DeadAtUnsealing(pick(random, Fault.Reviver.values()));
            default -> new Fault.TokenRevoked(soon);
        };
    }

    private static Scenario of(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<LabMount> mounts = new ArrayList<>();
        int count = 6 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            mounts.add(mount(random, "s" + seed + "-" + (char) ('a' + i)));
        }
        int first = random.nextInt(count);
        boolean byPlugin = random.nextInt(10) < 3;
        List<Integer> chosen = chosen(random, mounts, first);
        ReloadScope scope = random.nextInt(10) < 6 ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        Pace pace = pick(random, Pace.values());
        int rebuilt = random.nextInt(5) == 0 ? random.nextInt(count) : -1;
        Fault fault = random.nextInt(4) == 0 ? new Fault.None() : fault(random, scope);
        Reach local = random.nextBoolean() ? Reach.NODE_BY_NODE : Reach.THIS_NODE;
        return new Scenario(
                seed,
                List.copyOf(mounts),
                rebuilt,
                chosen,
                byPlugin,
                scope == ReloadScope.LOCAL ? local : everywhere(seed),
                pace,
                fault,
                false);
    }

    private static LabMount mount(Random random, String name) {
        LabPlugin plugin =
                switch (random.nextInt(10)) {
                    case 0, 1, 2, 3 -> LabPlugin.SHARED;
                    case 4, 5, 6 -> LabPlugin.ALONE;
                    default -> LabPlugin.AUTH;
                };
        String namespace = random.nextInt(4) == 0 ? CHILD : "";
        String running = random.nextInt(10) < 7 ? LabPlugin.OLD : LabPlugin.NEW;
        String other = running.equals(LabPlugin.OLD) ? LabPlugin.NEW : LabPlugin.OLD;
        return new LabMount(
                namespace, name, plugin, running, random.nextInt(10) < 6 ? other : running);
    }

    private static List<Integer> chosen(Random random, List<LabMount> mounts, int first) {
        List<Integer> others = new ArrayList<>();
        for (int i = 0; i < mounts.size(); i++) {
            if (i != first && mounts.get(i).namespace().equals(mounts.get(first).namespace())) {
                others.add(i);
            }
        }
        Collections.shuffle(others, random);
        List<Integer> chosen = new ArrayList<>(List.of(first));
        chosen.addAll(others.subList(0, random.nextInt(others.size() + 1)));
        return List.copyOf(chosen);
    }

    private static Fault fault(Random random, ReloadScope scope) {
        Fault.Who who = pick(random, Fault.Who.values());
        if (random.nextBoolean() && scope == ReloadScope.LOCAL) {
            // a standby rarely matters then
            who = Fault.Who.ACTIVE;
        }
        int soon = random.nextInt(1500);
        return switch (random.nextInt(17)) {
            case 0, 1, 2, 3, 4, 5, 6 -> {
                int slow = List.of(3, 9, 18).get(random.nextInt(3)) * 1000;
                yield new Fault.BadProgram(who, pick(random, ON_ANY_NODE), slow);
            }
            case 7, 8 -> new Fault.BadNode(who, Fault.Blow.KILLED, soon);
            case 9 -> new Fault.BadNode(who, Fault.Blow.PAUSED, soon);
            case 10 -> {
                boolean active = who == Fault.Who.ACTIVE;
                Fault.Blow blow = active ? Fault.Blow.STEPS_DOWN : Fault.Blow.SEALED;
                yield new Fault.BadNode(who, blow, soon);
            }
            case 11, 12 -> new Fault.BadLine(pick(random, Fault.Line.values()), soon);
            case 13, 14 -> new Fault.SecondAdministrator(pick(random, WITHOUT_PINS), soon);
            case 15 -> new Fault.DeadAtUnsealing(Fault.Reviver.NOBODY);
            default -> new Fault.TokenRevoked(soon);
        };
    }

    private static <T> T pick(RandomGenerator random, T[] values) {
        return values[random.nextInt(values.length)];
    }

    /// The same with mounts that start the binary that they run. Faults that need a new version are left out.
    Scenario unchanged() {
        return new Scenario(
                seed,
                mounts.stream()
                        .map(m ->
                                new LabMount(
                                        m.namespace(),
                                        m.name(),
                                        m.plugin(),
                                        m.running(),
                                        m.running()))
                        .toList(),
                -1,
                chosen,
                byPlugin,
                reach,
                pace,
                fault instanceof Fault.CutOff
                                || fault instanceof Fault.Pinned
                                || fault instanceof Fault.TwoFaults
                        ? new Fault.None()
                        : fault,
                false);
    }

    /// Most administrators who want all nodes name no scope.
    private static Reach everywhere(long seed) {
        return seed % 5 == 1 ? Reach.GLOBAL : Reach.DEFAULT;
    }

    /// Returns true for half of the even seeds and half of the odd ones.
    boolean hasClient() {
        return seed / 2 % 2 == 1;
    }

    /// Returns true if the first mount's next version migrates the data of each mount that it takes over.
    boolean migrates() {
        return seed / 4 % 2 == 0 && !first().running().equals(next(first()));
    }

    /// The behavior of the first mount's next program where no fault hits it.
    Steering healthy() {
        return migrates() ? Steering.asBuilt().migrates() : Steering.asBuilt();
    }

    /// The mount that the plan is about first.
    LabMount first() {
        return mounts.get(chosen.getFirst());
    }

    /// Returns true if Reseat itself sets the next version of a mount.
    boolean moves(LabMount mount) {
        return move && chosen.contains(mounts.indexOf(mount));
    }

    /// The version that a mount starts next.
    String next(LabMount mount) {
        return fault instanceof Fault.Pinned(var version) && mount.plugin() == first().plugin()
                ? (move ? LabPlugin.NEW : version)
                : mount.next();
    }

    /// Returns true if the verdict comes from the journal, at Reseat's next start.
    boolean killsReseat() {
        return fault instanceof Fault.CutOff(var cut, _) && cut == Fault.Cut.RESEAT_KILLED;
    }

    /// Whether another administrator takes a mount away.
    boolean unmounted(String location) {
        return fault instanceof Fault.SecondAdministrator(var deed, _)
                && deed == Fault.Deed.UNMOUNTS
                && first().location().equals(location);
    }

    /// Says in short what is asked for.
    String label() {
        return "%s%s %s in %s of %d mounts%s%s%s, %s"
                .formatted(
                        move ? "MOVE " : "",
                        reach,
                        byPlugin ? "by name " + first().plugin() : pace + " " + chosen.size(),
                        first().namespace().isEmpty() ? "root" : first().namespace(),
                        mounts.size(),
                        rebuilt < 0 ? "" : ", one rebuilt",
                        migrates() ? ", migrates" : "",
                        hasClient() ? ", client" : "",
                        Distance.of(seed).label() + Prelude.of(this).label());
    }
}
