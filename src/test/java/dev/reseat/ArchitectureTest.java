package dev.reseat;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.TOP_LEVEL_CLASSES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.reseat.app.Main;
import dev.reseat.client.HttpCluster;
import dev.reseat.client.http.RequestPace;
import dev.reseat.client.send.ReloadSender;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.MoveAlong;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.execute.EventRecorder;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.memory.NextConnectionMove;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.Planner;
import dev.reseat.reload.rehearsal.Leftovers;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.rehearsal.TrialRunner;
import dev.reseat.session.Runs;
import dev.reseat.tunnel.AskPassProgram;
import dev.reseat.tunnel.ChildProcesses;
import dev.reseat.vault.Cluster;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.ResponseBody;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Holds the rules about which package may use which, and about what none may do.
class ArchitectureTest {
    @SuppressWarnings("NullAway.Init")
    private static JavaClasses all;

    @BeforeAll
    static void read() throws URISyntaxException {
        URI classes = Main.class.getProtectionDomain().getCodeSource().getLocation().toURI();
        all = new ClassFileImporter().importPath(Path.of(classes));
        assertTrue(all.size() > 80, "the compiled classes are not where they are looked for");
    }

    private static void holds(ArchRule rule) {
        rule.check(all);
    }

    /// What of our own a room may import besides itself.
    private static void mayKnow(String room, List<String> others, String because) {
        DescribedPredicate<JavaClass> foreign =
                resideInAPackage("dev.reseat..")
                        .and(DescribedPredicate.not(resideInAPackage("dev.reseat." + room + "..")));
        for (String other : others) {
            foreign =
                    foreign.and(
                            DescribedPredicate.not(resideInAPackage("dev.reseat." + other + "..")));
        }
        holds(
                noClasses()
                        .that()
                        .resideInAPackage("dev.reseat." + room + "..")
                        .should()
                        .dependOnClassesThat(foreign.as("a room other than " + others))
                        .because(because));
    }

    /// A library that only these rooms may use.
    private static void onlyIn(String library, List<String> rooms, String because) {
        String[] allowed = rooms.stream().map(r -> "dev.reseat." + r + "..").toArray(String[]::new);
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(allowed)
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(library)
                        .because(because));
    }

    @Test
    void textKnowsNoOtherRoom() {
        mayKnow("text", List.of(), "every other room may use it");
    }

    @Test
    void waveKnowsNoOtherRoom() {
        mayKnow("wave", List.of(), "the wire and a run both read in waves");
    }

    @Test
    void vaultKnowsTheJdkOnly() {
        holds(
                classes()
                        .that()
                        .resideInAPackage("dev.reseat.vault..")
                        .should()
                        .onlyDependOnClassesThat()
                        .resideInAnyPackage(
                                "dev.reseat.vault..",
                                "dev.reseat.text..",
                                "java..",
                                "org.jspecify..")
                        .because("the field's nouns outlive every library"));
    }

    @Test
    void reloadKnowsVaultAndTheJdkOnly() {
        holds(
                classes()
                        .that()
                        .resideInAPackage("dev.reseat.reload..")
                        .should()
                        .onlyDependOnClassesThat()
                        .resideInAnyPackage(
                                "dev.reseat.reload..",
                                "dev.reseat.vault..",
                                "dev.reseat.text..",
                                "dev.reseat.wave..",
                                "java..",
                                "org.jspecify..")
                        .because(
                                "a run is planned and judged the same in the window, without it and in a test"));
    }

    @Test
    void tunnelKnowsVaultOnly() {
        mayKnow(
                "tunnel",
                List.of("text", "vault"),
                "it opens ports and knows nothing of what they carry");
    }

    @Test
    void clientKnowsVaultAndTunnel() {
        mayKnow(
                "client",
                List.of("text", "wave", "vault", "tunnel"),
                "the wire carries what it is told and judges nothing");
    }

    @Test
    void practiceKnowsNoOtherRoom() {
        mayKnow(
                "practice",
                List.of(),
                "practice and client agree through recorded exchanges only, so they share no mistake");
    }

    @Test
    void historyKnowsVaultAndReload() {
        mayKnow("history", List.of("text", "vault", "reload"), "it keeps runs and asks no server");
    }

    @Test
    void releaseKnowsNoWindowAndAsksNoServer() {
        mayKnow(
                "release",
                List.of("text", "vault", "reload"),
                "a command line takes a release by the same rules");
    }

    @Test
    void profileKnowsNoWindow() {
        mayKnow(
                "profile",
                List.of("text", "vault", "tunnel", "client"),
                "a program without a window finds the same folders and connections");
    }

    @Test
    void sessionKnowsNoWindow() {
        mayKnow(
                "session",
                List.of("text", "wave", "vault", "reload", "history", "profile"),
                "the rules of safety hold for whoever asks");
    }

    @Test
    void windowKnowsNeitherWireNorJournal() {
        mayKnow(
                "ui",
                List.of("text", "vault", "tunnel", "reload", "release", "profile", "session"),
                "views show snapshots and runs, wherever these come from");
    }

    @Test
    void commandLineKnowsNoWindow() {
        mayKnow(
                "cli",
                List.of(
                        "text", "vault", "tunnel", "reload", "release", "history", "profile",
                        "session"),
                "it is a second face on the session, and starts without a display");
    }

    @Test
    void tourDrivesTheWindow() {
        mayKnow(
                "tour",
                List.of("text", "vault", "reload", "profile", "session", "ui"),
                "it does what a user can do, and no more");
    }

    @Test
    void onlyTheSessionPlansRunsOrRehearses() {
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("dev.reseat.session..")
                        .and()
                        .doNotBelongToAnyOf(
                                Planner.class,
                                Runner.class,
                                Rehearsal.class,
                                TrialRunner.class,
                                Leftovers.class)
                        .should()
                        .accessTargetWhere(
                                target(
                                                owner(
                                                        belongToAnyOf(
                                                                        Planner.class,
                                                                        Runner.class,
                                                                        Rehearsal.class,
                                                                        TrialRunner.class,
                                                                        Leftovers.class)
                                                                .and(TOP_LEVEL_CLASSES)))
                                        .and(target(name("<init>"))))
                        .because("each of these can change a server without asking the rules"));
        holds(
                noClasses()
                        .that()
                        .haveNameNotMatching("dev.reseat.session.(Session|PlanTrials)")
                        .should()
                        .accessTargetWhere(
                                target(owner(assignableTo(Runs.class)))
                                        .and(target(nameMatching("start|rehearse|tryFirst"))))
                        .because("a change needs an approval"));
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "dev.reseat.reload.execute", "dev.reseat.reload.rehearsal")
                        .should()
                        .accessTargetWhere(
                                target(owner(assignableTo(Cluster.class)))
                                        .and(target(name("send"))))
                        .because("only a run or a rehearsal sends a change"));
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "dev.reseat.reload.execute", "dev.reseat.reload.rehearsal")
                        .should()
                        .dependOnClassesThat(belongToAnyOf(EventRecorder.class))
                        .because("only the code that sends may record what was sent"));
        holds(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(HttpCluster.class, ReloadSender.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(assignableTo(ReloadSender.class)))
                                        .and(target(name("send"))))
                        .because("the port refuses a change on a read-only connection"));
    }

    @Test
    void onlyTheAdviserChoosesAStep() {
        DescribedPredicate<JavaClass> advice =
                belongToAnyOf(
                        NextStep.class,
                        NextConnectionMove.class,
                        NextSteps.class,
                        Recommendation.class,
                        MountAdvice.class,
                        MoveAlong.class);
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackages(
                                "dev.reseat.reload.memory", "dev.reseat.reload.adviser")
                        .should()
                        .accessTargetWhere(target(owner(advice)).and(target(name("<init>"))))
                        .orShould()
                        .accessTargetWhere(
                                target(
                                                owner(
                                                        belongToAnyOf(
                                                                NextStep.class,
                                                                NextConnectionMove.class)))
                                        .and(
                                                target(
                                                        nameMatching(
                                                                "after|back|move|to|of|everywhere|heal.*|global|walking|following"))))
                        .because("window and commands show the adviser's steps, and make up none"));
        holds(
                noClasses()
                        .that()
                        .resideInAPackage("dev.reseat.session..")
                        .should()
                        .accessTargetWhere(
                                target(owner(belongToAnyOf(NextSteps.class, MountAdvice.class)))
                                        .and(DescribedPredicate.not(target(name("after")))))
                        .because("a session that reads advice could choose between two"));
        holds(
                methods()
                        .that()
                        .areDeclaredIn(NextSteps.class)
                        .and()
                        .haveRawReturnType(NextSteps.class)
                        .should()
                        .beStatic()
                        .because("advice that can be turned into other advice has no last word"));
    }

    @Test
    void nobodyKnowsTheApp() {
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("dev.reseat.app..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("dev.reseat.app..")
                        .because("the app puts the rooms together and is the last to know"));
    }

    /// What every screen may use, lowest first: each knows those before it.
    private static final List<String> SHARED = List.of("text", "runstate", "state", "kit", "table");

    @Test
    void screensKnowNeitherEachOtherNorTheWindow() {
        DescribedPredicate<JavaClass> shared = DescribedPredicate.alwaysFalse();
        for (String room : SHARED) {
            shared = shared.or(resideInAPackage("dev.reseat.ui." + room + ".."));
        }
        holds(
                slices().matching("dev.reseat.ui.(*)..")
                        .should()
                        .notDependOnEachOther()
                        .ignoreDependency(DescribedPredicate.alwaysTrue(), shared)
                        .ignoreDependency(
                                resideInAPackage("dev.reseat.ui.window.."),
                                DescribedPredicate.alwaysTrue())
                        .because("a screen can be read, changed and tested alone"));
    }

    @Test
    void noImportRunsUp() {
        for (int i = 0; i < SHARED.size(); i++) {
            List<String> below = SHARED.subList(0, i + 1);
            DescribedPredicate<JavaClass> above = resideInAPackage("dev.reseat.ui..");
            for (String room : below) {
                above =
                        above.and(
                                DescribedPredicate.not(
                                        resideInAPackage("dev.reseat.ui." + room + "..")));
            }
            holds(
                    noClasses()
                            .that()
                            .resideInAPackage("dev.reseat.ui." + SHARED.get(i) + "..")
                            .should()
                            .dependOnClassesThat(above.as("a room above " + SHARED.get(i)))
                            .because("what all screens share knows none of them"));
        }
    }

    @Test
    void librariesStayInTheirRooms() {
        List<String> window = List.of("ui", "tour", "app");
        for (String library : List.of("javafx..", "org.controlsfx..", "atlantafx..")) {
            onlyIn(library, window, "everything else runs without a window");
        }
        onlyIn("okhttp3..", List.of("client", "text"), "one room talks to servers");
        holds(
                noClasses()
                        .that()
                        .resideInAPackage("dev.reseat.text..")
                        .should()
                        .dependOnClassesThat(
                                resideInAPackage("okhttp3..")
                                        .and(
                                                DescribedPredicate.not(
                                                        JavaClass.Predicates.equivalentTo(
                                                                ResponseBody.class))))
                        .because("text uses OkHttp only to decode"));
        onlyIn(
                "tools.jackson..",
                List.of("client", "tunnel", "practice", "history", "profile.json", "cli", "app"),
                "records and nouns do not know how they are written down");
        onlyIn("java.sql..", List.of("history"), "one room knows the disk's language");
        onlyIn(
                "com.microsoft.credentialstorage..",
                List.of("profile"),
                "one room knows the keychain");
        onlyIn("picocli..", List.of("cli", "app"), "no other room knows the command line");
        onlyIn("ch.qos.logback..", List.of("app"), "others log by System.Logger");
    }

    @Test
    void noneUsesTheOldToolkitsOrOtherHttpClients() {
        holds(
                noClasses()
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage("java.awt..", "javax.swing..", "java.net.http..")
                        .because(
                                "AWT starts a second toolkit; another client would not keep to one send"));
        onlyIn(
                "com.sun.net.httpserver..",
                List.of("client"),
                "a practice node must notice a line that was cut, which the JDK's server doesn't");
    }

    @Test
    void onlyTheAppEntersTheWindowsThreadOrEndsTheProcess() {
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("dev.reseat.app..")
                        .should()
                        .accessTargetWhere(
                                target(owner(name("javafx.application.Platform")))
                                        .and(target(name("runLater"))))
                        .because("what was published is the only door to the window's thread"));
        holds(
                noClasses()
                        .that()
                        .resideOutsideOfPackage("dev.reseat.app..")
                        .and()
                        .doNotBelongToAnyOf(AskPassProgram.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(name("java.lang.System"))).and(target(name("exit"))))
                        .orShould()
                        .accessTargetWhere(
                                target(owner(name("java.lang.Runtime"))).and(target(name("halt"))))
                        .orShould()
                        .accessFieldWhere(
                                target(owner(name("java.lang.System"))).and(target(name("out"))))
                        .orShould()
                        .accessFieldWhere(
                                target(owner(name("java.lang.System"))).and(target(name("err"))))
                        .because(
                                "a request may be out, and standard output belongs to the command line"));
    }

    @Test
    void programsStartInOnePlace() {
        holds(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(ChildProcesses.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(nameMatching("java.lang.(ProcessBuilder|Runtime)")))
                                        .and(target(nameMatching("start.*|exec"))))
                        .because("no child may inherit RESEAT_SECRET"));
    }

    @Test
    void onlyEntryPointsReadTheEnvironment() {
        holds(
                noClasses()
                        .that()
                        .doNotBelongToAnyOf(Main.class, AskPassProgram.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(name("java.lang.System"))).and(target(name("getenv"))))
                        .because(
                                "a test or a tour would call the server of the person who runs it"));
    }

    /// Reads the sources, because importing the classes of all tests takes seconds.
    @Test
    void testsStartProgramsInOnePlace() throws IOException {
        Pattern start = Pattern.compile("new ProcessBuilder\\(|getRuntime\\(\\)\\s*\\.exec\\(");
        List<String> starting = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
                if (start.matcher(Files.readString(file)).find()) {
                    starting.add(String.valueOf(file.getFileName()));
                }
            }
        }
        assertEquals(
                List.of("TestProcess.java"), starting, "only it hides the person's environment");
    }

    @Test
    void nobodySleeps() {
        holds(
                noClasses()
                        .that()
                        // Its pauses are part of one read, in real time like the limits of its
                        // sockets.
                        .doNotHaveFullyQualifiedName("dev.reseat.client.http.RetryOn412")
                        .and()
                        .doNotBelongToAnyOf(RequestPace.SystemTime.class)
                        .should()
                        .accessTargetWhere(
                                target(owner(name("java.lang.Thread"))).and(target(name("sleep"))))
                        .because("time is handed in, so that tests can let it pass"));
    }

    @Test
    void namesSayWhatAThingIs() {
        // A token helper is what the servers' CLIs call it.
        holds(
                classes()
                        .should()
                        .haveNameNotMatching(".*(Manager|(?<!Token)Helper|Utils?|Impl)(\\$.*)?")
                        .andShould()
                        .haveNameNotMatching(".*[.$]Abstract[A-Z].*")
                        .because("such a name says that nobody knew"));
        holds(
                methods()
                        .should()
                        .notHaveName("getInstance")
                        .because("what is needed is handed to the constructor"));
    }

    @Test
    void nothingStaticChanges() {
        holds(
                fields().that()
                        .areStatic()
                        .should()
                        .beFinal()
                        .because("a second run in the same process starts as clean as the first"));
    }

    @Test
    void packagesHaveNoCycles() {
        holds(
                slices().matching("dev.reseat.(**)")
                        .should()
                        .beFreeOfCycles()
                        .because("a part that cannot be taken out cannot be understood alone"));
    }

    @Test
    void packagesStaySmall() {
        Map<String, Long> sizes =
                all.stream()
                        .filter(c ->
                                c.isTopLevelClass() && !c.getSimpleName().equals("package-info"))
                        .collect(groupingBy(JavaClass::getPackageName, TreeMap::new, counting()));
        sizes.values().removeIf(size -> size < 39);
        assertEquals(Map.of(), sizes, "split these by job");
    }
}
