package dev.reseat.app;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.servers.KubeStandIn;
import dev.reseat.servers.UserPrograms;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.MountPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A program that reloads one mount through kubectl under the [ShutdownGuard], and prints the verdict. Tests send it signals.
public final class GuardedReload {
    private GuardedReload() {}

    /// Runs until a signal comes, or until its input ends.
    ///
    /// @param args the user's home, the address, the authority's file, the token, the mount and the scope
    public static void main(String[] args) throws IOException {
        var tunnel = new Tunnel.Kubernetes(KubeStandIn.CONTEXT, KubeStandIn.NAMESPACE, "vault-0");
        var server =
                new ServerAddress(
                        new NodeAddress(args[1]),
                        Namespace.ROOT,
                        new TlsSettings(Path.of(args[2]), null),
                        false,
                        Example.route(tunnel));
        Operator operator = Operator.through(new UserPrograms(Path.of(args[0])), server, args[3]);
        var target = new ReloadTarget.OfMounts(List.of(new MountPath(args[4])));
        var _ =
                operator.start(
                        operator.plan(target, ReloadScope.valueOf(args[5]), Pace.CAREFUL),
                        new MemoryJournal(),
                        progress ->
                                progress.run()
                                        .verdict()
                                        .ifPresent(verdict ->
                                                System.out.println("verdict " + verdict.word())));
        new ShutdownGuard(operator.runs(), ShutdownGuard.LIMIT, System.out::println).keep();
        System.out.println("guarded");
        var _ = System.in.read();
    }
}
