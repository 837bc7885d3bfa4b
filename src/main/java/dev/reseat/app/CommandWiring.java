package dev.reseat.app;

import dev.reseat.app.files.ReportFile;
import dev.reseat.app.files.TemporaryMountsFile;
import dev.reseat.app.system.Logging;
import dev.reseat.app.system.NativeLibraries;
import dev.reseat.app.system.SignalHandlers;
import dev.reseat.app.system.StandardOutput;
import dev.reseat.app.system.SystemClock;
import dev.reseat.app.system.Terminal;
import dev.reseat.app.system.UserFolders;
import dev.reseat.cli.CommandEnvironment;
import dev.reseat.cli.CommandFailure;
import dev.reseat.client.HttpSignIn;
import dev.reseat.client.http.EnvironmentProxies;
import dev.reseat.history.SqliteJournal;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.profile.EnvironmentReader;
import dev.reseat.profile.Keychain;
import dev.reseat.profile.SystemKeychain;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.session.JournaledRuns;
import dev.reseat.tunnel.Prompts;
import dev.reseat.tunnel.Tunnels;
import dev.reseat.vault.signin.OfferedSettings.Sourced;
import dev.reseat.vault.signin.SignIn;
import java.io.Console;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Gives the commands the same files, client and practice clusters as the window. Loads no class of JavaFX.
public class CommandWiring implements CommandEnvironment {
    private final Map<String, String> environment;
    private final String system = System.getProperty("os.name", "");
    private final Defaults defaults;

    public CommandWiring(Map<String, String> environment, Defaults defaults) {
        this.environment = environment;
        this.defaults = defaults;
    }

    @Override
    public Map<String, String> variables() {
        return environment;
    }

    @Override
    public boolean windows() {
        return system.startsWith("Windows");
    }

    @Override
    public void out(String line) {
        Terminal.out(line);
    }

    @Override
    public void err(String line) {
        Terminal.err(line);
    }

    @Override
    public boolean outputLost() {
        return StandardOutput.lost(windows());
    }

    @Override
    public Optional<Keyboard> keyboard() {
        return Terminal.console().map(Keys::new);
    }

    private record Keys(Console console) implements Keyboard {
        @Override
        public Optional<String> line(String question) {
            return Optional.ofNullable(console.readLine("%s", question));
        }

        @Override
        public Optional<String> secret(String question) {
            return Optional.ofNullable(console.readPassword("%s", question)).map(String::new);
        }
    }

    @Override
    public void onSignal(Runnable handler) {
        SignalHandlers.onEnd(handler);
    }

    @Override
    public Runnable onSuspend(Runnable handler) {
        return SignalHandlers.onSuspend(handler);
    }

    @Override
    public void exit(int code) {
        System.exit(code);
    }

    @Override
    public Directories open(@Nullable Path data) {
        NativeLibraries.find();
        defaults.applyProxy(environment);
        Directories folders = UserFolders.open(data, environment);
        Logging.into(folders.logFile(), System.getProperty("reseat.log", "INFO"));
        return folders;
    }

    @Override
    public Defaults defaults() {
        return defaults;
    }

    @Override
    public SignIn signIn(EnvironmentReader offer, Prompts prompts) {
        EnvironmentProxies.ignored(environment).forEach(this::err);
        return new HttpSignIn(
                        Clock.systemUTC(),
                        () -> offer.read().offeredToken().map(Sourced::value),
                        environment)
                .through(tunnels(), prompts);
    }

    @Override
    public Tunnels tunnels() {
        return Tunnels.ofUser(environment);
    }

    @Override
    public Keychain keychain() {
        return new SystemKeychain();
    }

    @Override
    public TemporaryMounts temporaryMounts(Directories folders, Consumer<String> trouble) {
        return new TemporaryMountsFile(folders.temporaryMountsFile(), trouble);
    }

    @Override
    public JournaledRuns runs(
            Directories folders, BooleanSupplier hasHistory, TemporaryMounts temporaryMounts) {
        return new JournaledRuns(
                new JournaledRuns.Opening() {
                    @Override
                    public Journal open() throws JournalException {
                        return SqliteJournal.open(folders.journalFile(), Clock.systemUTC());
                    }

                    @Override
                    public boolean exists() {
                        return hasHistory.getAsBoolean();
                    }
                },
                new SystemClock(),
                Thread::startVirtualThread,
                temporaryMounts);
    }

    @Override
    public PracticeServer practice(String server, String badDay) throws CommandFailure {
        return CommandPractice.start(server, badDay);
    }

    @Override
    public String save(Path file, byte[] content) {
        return ReportFile.write(file, content, true);
    }
}
