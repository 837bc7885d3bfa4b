package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Remark;
import dev.reseat.reload.SharedProcess;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.jsontype.NamedType;

/// The format on disk is complete, stable and without secrets.
class StoredJsonTest {
    /// Plans and events as older versions wrote them, one per line. Never edit those of versions 1 and 2.
    private static List<String> golden(String name) throws Exception {
        try (InputStream in = StoredJsonTest.class.getResourceAsStream(name)) {
            assertNotNull(in);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static ReloadPlan byPlugin() {
        ReloadPlan p = Samples.plan();
        return Plans.with(
                p,
                new ReloadChoice(Samples.plugin(), p.choice().scope(), p.choice().pace()),
                p.mounts(),
                p.steps(),
                p.interrupted(),
                p.checks());
    }

    private static ReloadPlan sharing() {
        FailedReload.At node =
                new FailedReload.At(
                        "bao-1", new NodeAddress("https://bao-1.example.com:8200"), true);
        return Samples.plan()
                .ending(
                        List.of(
                                new SharedProcess(
                                        PluginType.SECRET,
                                        "hello",
                                        "v1.0.0",
                                        List.of(
                                                new MountLocation(
                                                        Namespace.ROOT, MountPath.secret("far"))),
                                        List.of(
                                                new SharedProcess.Failure(
                                                        node, "schema 2 needs a migration")))));
    }

    @Test
    void whoReloadedAndTheNoteForTheTicketAreKept() {
        ReloadPlan plan = Samples.plan().noted("CHG-7");
        assertEquals(plan, StoredJson.plan(StoredJson.of(plan)));
    }

    @Test
    void aScopeThatSilenceHasMadeGlobalIsKeptAndOtherwiseOmitted() {
        ReloadPlan p = Samples.plan();
        ReloadChoice choice = p.choice().withGlobalForSilence(true);
        ReloadPlan plan = Plans.with(p, choice, p.mounts(), p.steps(), p.interrupted(), p.checks());
        assertEquals(choice, StoredJson.plan(StoredJson.of(plan)).choice());
        assertFalse(StoredJson.of(p).contains("globalForSilence"));
    }

    @Test
    void neighborsWhoseStartFailedAreKept() {
        MountLocation mount = new MountLocation(Namespace.ROOT, MountPath.secret("far"));
        List<ReloadEvent.DownMount> halfStarted =
                List.of(new ReloadEvent.DownMount(mount, "bao-1", "schema 2 needs a migration"));
        ReloadEvent event =
                new ReloadEvent.Surveyed(
                        1, Samples.AT, 1, List.of(), List.of(), List.of(), halfStarted);
        assertEquals(event, StoredJson.event(StoredJson.of(event)));
    }

    /// All types that a plan or an event can contain, found through record components and sealed types.
    private static Set<Class<?>> stored() {
        Set<Class<?>> found = new HashSet<>();
        List<Type> todo = new ArrayList<>(List.of(ReloadPlan.class, ReloadEvent.class));
        while (!todo.isEmpty()) {
            Type next = todo.removeLast();
            if (next instanceof ParameterizedType p) {
                todo.addAll(List.of(p.getActualTypeArguments()));
            } else if (next instanceof Class<?> c && found.add(c)) {
                Stream.of(c.isRecord() ? c.getRecordComponents() : new RecordComponent[0])
                        .forEach(r -> todo.add(r.getGenericType()));
                if (c.isSealed()) {
                    todo.addAll(List.of(c.getPermittedSubclasses()));
                }
            }
        }
        return found;
    }

    /// Adds the classes of a value and of everything in it.
    private static void classesIn(Object value, Set<Class<?>> into) throws Exception {
        into.add(value.getClass());
        if (value instanceof List<?> list) {
            for (Object o : list) {
                classesIn(o, into);
            }
        } else if (value.getClass().isRecord()) {
            for (RecordComponent r : value.getClass().getRecordComponents()) {
                Object part = r.getAccessor().invoke(value);
                if (part != null) {
                    classesIn(part, into);
                }
            }
        }
    }

    @Test
    void everyRecordThatCanBeStoredHasASampleAndComesBackEqual() throws Exception {
        Set<Class<?>> sampled = new HashSet<>();
        List<ReloadPlan> plans =
                new ArrayList<>(List.of(Samples.plan(), byPlugin(), told(), inPods(), sharing()));
        plans.addAll(Samples.cures());
        for (ReloadPlan plan : plans) {
            classesIn(plan, sampled);
            assertEquals(plan, StoredJson.plan(StoredJson.of(plan)));
        }
        for (ReloadEvent event : Stream.concat(Samples.events().stream(), coded()).toList()) {
            classesIn(event, sampled);
            assertEquals(event, StoredJson.event(StoredJson.of(event)));
        }
        Set<Class<?>> missing =
                stored().stream().filter(Class::isRecord).collect(Collectors.toSet());
        missing.removeAll(sampled);
        assertEquals(Set.of(), missing);
    }

    /// Events with what older journals don't have.
    private static Stream<ReloadEvent> coded() {
        Instant at = Samples.AT;
        ReloadEvent.CellRef cell = new ReloadEvent.CellRef(0, 0);
        List<Remark> down = List.of(new Remark(Remark.Topic.DOWN, "kv/"));
        Verdict verdict =
                new Verdict(
                        Verdict.Word.FAILED, "No.", "kv/", List.of(), Verdict.Detail.NONE, down);
        return Stream.of(
                new ReloadEvent.Reported(
                        1, at, ReloadStatus.EMPTY, new ReloadEvent.Poll(0, 90, "")),
                new ReloadEvent.Outage(1, Instant.EPOCH, List.of("bao-1", "bao-2"), true),
                new ReloadEvent.NotRead(1, at, cell, "any words", ReloadEvent.Trouble.DENIED),
                new ReloadEvent.Probed(
                        2, at, cell, new Probe.CannotTell(VaultFailure.RATE_LIMITED, true), 1),
                new ReloadEvent.Tested(
                        3, at, cell, new TestResult.Unclear("later", true, false), 1),
                new ReloadEvent.Stopped(
                        4, at, ReloadEvent.Cause.GATE, "No.", Stop.Code.TOKEN_REFUSED),
                new ReloadEvent.Closed(5, at, verdict, RulesVersion.CURRENT.version()));
    }

    @Test
    void eventsWithCodesOfANewerReleaseStillOpen() {
        for (ReloadEvent event : coded().toList()) {
            String newer = StoredJson.of(event).replaceAll("DENIED|TOKEN_REFUSED|DOWN", "NEWER");

            assertEquals(event.number(), StoredJson.event(newer).number());
        }
    }

    /// A plan with what older plans don't have.
    private static ReloadPlan told() {
        PlannedMount m = Samples.plan().mounts().getFirst();
        PlannedMount told =
                new PlannedMount(
                        m.path(),
                        m.plugin(),
                        m.before(),
                        m.configuredVersion(),
                        m.expectation(),
                        "hello_1a2b",
                        "",
                        false,
                        new TestRead("hello/info"),
                        null);
        ReloadPlan p = Samples.plan();
        EarlierRun earlier =
                EarlierRun.of(
                        p,
                        new Verdict(Verdict.Word.FAILED, "It failed.", ""),
                        List.of(new TestRead("hello/info")),
                        List.of(new TestRead("hello/info")),
                        List.of(
                                new EarlierRun.ExcusedRead(
                                        new TestRead("hello/info"),
                                        "bao-1",
                                        EarlierRun.Excuse.FAILED)));
        return Plans.with(p, p.choice(), List.of(told), List.of(), p.interrupted(), p.checks())
                .continuing(List.of(earlier));
    }

    @Test
    void accessorAndTestReadOfAMountAreKeptWhereTheyAreTold() {
        assertEquals(told(), StoredJson.plan(StoredJson.of(told())));
        PlannedMount older = StoredJson.plan(StoredJson.of(Samples.plan())).mounts().getFirst();
        assertEquals("", older.accessor());
        assertNull(older.testRead());
    }

    @Test
    void excusesAndDenialsAreWrittenOnlyIfThereAreAny() {
        Verdict failed = new Verdict(Verdict.Word.FAILED, "It failed.", "");
        List<TestRead> lost = List.of(new TestRead("hello/info"));
        ReloadPlan plan =
                told().continuing(
                                List.of(
                                        EarlierRun.of(
                                                Samples.plan(),
                                                failed,
                                                lost,
                                                List.of(),
                                                List.of())));

        assertEquals(plan, StoredJson.plan(StoredJson.of(plan)));
        assertTrue(StoredJson.of(plan).contains("\"lostReads\":[\"hello/info\"]}"));
        for (TestResult result :
                List.of(
                        new TestResult.Fails(403, "no", true),
                        new TestResult.Unclear("no", false, true))) {
            ReloadEvent event =
                    new ReloadEvent.Tested(1, Samples.AT, new ReloadEvent.CellRef(0, 0), result, 1);
            assertEquals(event, StoredJson.event(StoredJson.of(event)));
        }
    }

    @Test
    void theAddressOfTheNodeThatTookOverIsKeptWhereItIsKnown() {
        ReloadEvent.TakenOver event =
                new ReloadEvent.TakenOver(
                        1, Instant.EPOCH, "bao-1", new NodeAddress("https://bao-1"));

        assertEquals(event, StoredJson.event(StoredJson.of(event)));
    }

    @Test
    void everyCaseOfASealedTypeHasItsOwnName() {
        Set<Class<?>> named =
                JsonTypeNames.ALL.stream().map(NamedType::getType).collect(Collectors.toSet());
        Set<Class<?>> sealed =
                stored().stream().filter(Class::isSealed).collect(Collectors.toSet());
        assertEquals(new HashSet<>(StoredJson.SEALED), sealed);
        for (Class<?> type : sealed) {
            Set<String> names = new TreeSet<>();
            for (Class<?> kind : type.getPermittedSubclasses()) {
                assertTrue(named.contains(kind), kind + " has no name");
                JsonTypeNames.ALL.stream()
                        .filter(n -> n.getType() == kind)
                        .forEach(n -> names.add(n.getName()));
            }
            assertEquals(
                    type.getPermittedSubclasses().length,
                    names.size(),
                    type + " has names twice: " + names);
        }
    }

    @Test
    void noTypeThatIsStoredCanHoldAToken() {
        assertFalse(stored().contains(Token.class));
        // A plain Object could contain anything.
        assertFalse(stored().contains(Object.class));
    }

    @Test
    void versionOneStillReadsAndMeansTheSame() throws Exception {
        List<String> lines = golden("journal-v1.jsonl");
        assertEquals(Samples.plan(), StoredJson.plan(lines.get(0)));
        assertEquals(byPlugin(), StoredJson.plan(lines.get(1)));
        List<ReloadEvent> events = lines.stream().skip(2).map(StoredJson::event).toList();
        assertEquals(Samples.eventsOfVersionOne(), events);
    }

    /// Steps didn't name their nodes, because each concerned all nodes of its plan.
    @Test
    void versionTwoStillReadsAndMeansTheSame() throws Exception {
        List<String> lines = golden("journal-v2.jsonl");
        assertEquals(Samples.plan(), StoredJson.plan(lines.get(0)));
        assertEquals(byPlugin(), StoredJson.plan(lines.get(1)));
        List<ReloadEvent> events = lines.stream().skip(2).map(StoredJson::event).toList();
        assertEquals(Samples.eventsOfVersionTwo(), events);
    }

    @Test
    void aPlanOfVersionTwoForOneNodeStillChoosesIt() throws Exception {
        String chosen =
                golden("journal-v2.jsonl")
                        .getFirst()
                        .replace(
                                "\"pace\":\"CAREFUL\"",
                                "\"pace\":\"CAREFUL\",\"node\":\"https://bao-1.example.com:8200\"");
        assertEquals(
                List.of(new NodeAddress("https://bao-1.example.com:8200")),
                StoredJson.plan(chosen).choice().nodes());
    }

    @Test
    void whatIsWrittenNowIsVersionThreeToTheLetter() throws Exception {
        List<String> now =
                new ArrayList<>(List.of(StoredJson.of(Samples.plan()), StoredJson.of(byPlugin())));
        Samples.events().forEach(e -> now.add(StoredJson.of(e)));
        assertEquals(String.join("\n", golden("journal-v3.jsonl")), String.join("\n", now));
    }

    @Test
    void theChoiceOfAMoveIsAlsoReadUnderItsOlderName() {
        ReloadPlan move = Samples.cures().getFirst();
        String json = StoredJson.of(move);
        assertTrue(json.contains("\"choice\":"), json);
        assertEquals(move, StoredJson.plan(json.replace("\"choice\":", "\"move\":")));
    }

    /// Constants may be added here. If one is renamed or removed, journals that contain it need a migration.
    @Test
    void theConstantsOnDiskKeepTheirNames() {
        Set<String> names = new TreeSet<>();
        stored().stream()
                .filter(Class::isEnum)
                .forEach(e ->
                        names.add(
                                e.getSimpleName()
                                        + " "
                                        + Stream.of(e.getEnumConstants())
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(" "))));
        assertEquals(
                Set.of(
                        "AfterFailure HEALS STAYS_DEAD",
                        "Pinning KEEP SET REMOVE",
                        "Excuse FAILED FORWARDED DENIED",
                        "State CONNECTS STARTS BUILTIN UNTESTED UNKNOWN STANDBY_LACKS_FILE CANNOT_CONNECT CANNOT_START",
                        "ByName STOPS_SILENT STOPS_STRICT STOPS_WARNS CONTINUES_WARNS",
                        "Cause PERSON BAD_SIGN GATE DISK CRASH",
                        "GlobalScope IGNORED ANSWERED_WITHOUT_DOING EVERY_NODE DISPATCHED",
                        """
                        Code OTHER READ_ONLY MARKS_UNREAD \
                        MAY_RELOAD LACKS_RIGHT RIGHTS_UNREAD TOKEN_UNREAD TOKEN_EXPIRES \
                        TOKEN_USES_LIMITED TOKEN_WITHHELD OWN_SIGN_IN UNKNOWN_SERVER MIXED_SERVER_VERSIONS NO_NAMESPACES \
                        GLOBAL_IGNORED GLOBAL_NOT_DONE RELOADS_ALL_NODES NOT_NODE_BY_NODE CLUSTER_MAY_STOP REPORTS_UNNAMED MANY_GLOBAL_REQUESTS \
                        REACHES_REPLICAS REPLICATION_UNREAD \
                        AGENT_MAY_REPEAT NO_ACTIVE_NODE NODES_UNREAD NODES_PARTLY_READ UNLISTED_MEMBERS NODES_UNSETTLED NODE_SILENT NODE_NOT_ALONE \
                        ASKED_ELSEWHERE REACHES_STANDBY NEEDS_ACTIVE_NODE PASSED_ON \
                        UNSEEN_NODES UNSEEN_OUTSIDE_PLAN ABSENT_NODES OTHER_NODES_KEEP \
                        STARTS_LATER STANDBYS_RUN_NOTHING NEEDS_FILE NEEDS_RESTART STANDBYS_KEEP_VERSION \
                        STANDBY_RELOADS_ACTIVE STANDBY_MAY_RESTART SETTING_SPREADS RELOAD_SPREADS \
                        STANDBYS_FIRST DOWN_ON_STANDBYS WRITES_MAY_CRASH STARTS_ON_NODES \
                        FAILS_ON_NODE START_UNKNOWN NO_REHEARSAL REHEARSAL_CANNOT_BEGIN \
                        TRIED_FIRST FILE_CHECKED_FIRST TRIAL_OPEN TRIAL_RESULT TRIAL_REQUEST \
                        REHEARSAL_UNCLEAR FAILED_BEFORE HISTORY_UNREAD \
                        NO_MOUNTS MOUNTS_UNREAD MOUNTS_PARTLY_READ \
                        NOT_IN_CATALOG SHARED_FILE FILE_REPLACED NEEDS_NEW_FILE JOINS_PROCESS \
                        FAILURE_STAYS_DOWN STOPS_AT_FIRST_FAILURE CONTINUES_AFTER_FAILURE TOO_MANY_AT_ONCE TAINTED CANNOT_SAVE \
                        MAY_NOT_SAVE AWAITS_RESTART BUILTINS_RESTART CONNECTIONS_REOPEN TEST_READS \
                        FILE_UNCHECKED REPLACES_LATEST BUILTIN_ONLY UNNAMED_MOUNTS \
                        CONNECTIONS_CLOSE CONNECTIONS_UNREAD CONNECTIONS_TRIED CONNECTIONS_MAY_FAIL \
                        CONNECTIONS_UNTESTED CONNECTIONS_PINNED NO_CONNECTIONS RESTARTS_NEIGHBORS NEIGHBOR_CANNOT_START RELOADS_TOGETHER \
                        REGISTERED_AGAIN NAMESPACES_UNREAD NEIGHBORS_UNREAD BREAKS_OTHER_MOUNT WAY_BACK \
                        WAY_BACK_NEEDS_RIGHT WAY_BACK_UNCHECKED NO_WAY_BACK ABANDONED_VERSION OVERWRITES_SETTING HAS_SUCCESSOR NO_SUCCESSOR \
                        SUCCESSOR_UNCHECKED SUCCESSOR_CANNOT_START SUCCESSOR_NEEDS_FILES \
                        SUCCESSOR_OPENS_CONNECTIONS CATALOG_CHANGE_FORBIDDEN \
                        NEVER_DECLARE DECLARATIONS_UNREAD CATALOG_UNREAD REPLACES_BUILTIN ALREADY_REGISTERED REPLACES_FILE \
                        FOLLOWS_LATEST ARGUMENTS_DROPPED CONTAINER_DROPPED LAUNCH_UNREAD VARIABLES_UNREAD \
                        VERSION_UNUSED VERSION_IN_USE VERSION_PINNED USES_UNREAD\
                        """,
                        "Detail NONE NOT_SENT HELD UNFINISHED PARTLY_VERIFIED UNCONFIRMED REPORTED",
                        "Mode NONE COUNTED UNCOUNTED DENIED",
                        """
                        Code OTHER BY_USER MOUNT_FAILED OTHER_MOUNT_DOWN CONNECTION_DOWN ACTIVE_CHANGED BAD_ANSWER UNCONFIRMED \
                        TOKEN_REFUSED NODES_CHANGED MOUNTS_CHANGED CHECK_FAILED CATALOG_CHANGE_FORBIDDEN \
                        RELOAD_RUNNING NOT_RECORDED CONNECTION_CLOSED PROGRAM_CLOSED PROGRAM_FAILED\
                        """,
                        """
                        Trouble OTHER NO_MOUNT ANOTHER_MOUNT NOT_TOLD FORWARDED DENIED UNWATCHED\
                        """,
                        "Topic OTHER NOT_RELOADED LEFTOVERS DOWN CONNECTIONS LOGS HALF_STARTED LASTING UNCHECKED",
                        "Says RESTART CORE_RESTART ERROR WARNING OTHER",
                        "Level PASS NOTE WARNING STOP",
                        "NodeRole ACTIVE STANDBY PERFORMANCE_STANDBY UNKNOWN",
                        "Pace CAREFUL ONE_BY_ONE TOGETHER",
                        "PluginType AUTH SECRET DATABASE",
                        "Product VAULT_COMMUNITY VAULT_ENTERPRISE OPENBAO",
                        "ReloadScope LOCAL GLOBAL",
                        "Role CANARY FEW LIST BY_NAME",
                        "Standbys RUN_NO_PLUGINS ANSWER_FOR_THEMSELVES SHOW_REPLICATED_STATE",
                        "Word UNKNOWN REFUSED NOTHING_MATCHED FAILED PARTIAL LOCAL_ONLY DISPATCHED ACCEPTED VERIFIED"),
                names);
    }

    @Test
    void aCheckWithTheCodeOfANewerReleaseStillOpensAndStillFails() {
        ReloadPlan p = Samples.plan();
        Check fails = new Check(Check.Level.WARNING, Check.Code.FAILS_ON_NODE, "It fails.");
        String json = StoredJson.of(p.with(p.origin(), List.of(fails)));

        Check read = StoredJson.plan(json.replace("FAILS_ON_NODE", "NEWER")).checks().getFirst();

        assertEquals(Check.Code.OTHER, read.code());
        assertEquals("It fails.", read.text());
        assertTrue(read.fails());
    }

    @Test
    void aMissingFieldOrAnUnknownKindIsAnErrorAndNotANull() {
        assertThrows(
                JacksonException.class,
                () ->
                        StoredJson.event(
                                "{\"kind\":\"intended\",\"number\":1,\"at\":\"2026-01-01T00:00:00Z\"}"));
        assertThrows(
                JacksonException.class,
                () -> StoredJson.event("{\"kind\":\"teleported\",\"number\":1}"));
        assertThrows(JacksonException.class, () -> StoredJson.event("{\"number\":1}"));
    }

    @Test
    void aRuntimeIsStoredOnlyIfThereIsOne() {
        CatalogEntry plain =
                new CatalogEntry(
                        PluginType.SECRET, "docs", Plans.NEW, false, "", 0, List.of(), "image");
        for (CatalogEntry entry : List.of(plain, plain.withRuntime("runsc"))) {
            ReloadPlan plan =
                    Plans.of(
                            Example.snapshot(Example.VAULT_1_20, List.of(), List.of()),
                            new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
            String json = StoredJson.of(plan);
            assertEquals(!entry.runtime().isEmpty(), json.contains("\"runtime\":"), json);
            assertEquals(plan, StoredJson.plan(json));
        }
    }

    private static ReloadPlan inPods() {
        ReloadPlan p = Samples.plan();
        ReloadPlan.Origin o = p.origin();
        return p.with(
                new ReloadPlan.Origin(
                        o.madeAt(),
                        "",
                        "",
                        "",
                        o.namespace(),
                        o.traits(),
                        "",
                        "",
                        "",
                        new Tunnel.Kubernetes("prod", "vault", "bao-0"),
                        "cluster-id",
                        "jump",
                        List.of(),
                        List.of()),
                p.checks());
    }
}
