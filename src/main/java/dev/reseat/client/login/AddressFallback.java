package dev.reseat.client.login;

import dev.reseat.client.http.ConnectionAttempt;
import dev.reseat.client.http.HttpClients;
import dev.reseat.client.http.PodAddresses;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.nodes.NodesReader;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.signin.ConnectionStep;
import dev.reseat.vault.signin.SignIn.Greeting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Contacts the addresses that the user entered, one after the other, until one answers. Sends no token.
public record AddressFallback(HttpClients clients, Consumer<ConnectionStep.Stage> begun) {
    /// The result at one address.
    ///
    /// @param addresses where a token may go if the sign-in goes on there
    /// @param clients replace the given ones, whose connections may lead to an earlier pod
    public record Found(TrustedAddresses addresses, Greeting greeting, HttpClients clients) {
        /// A sealed node can't sign anybody in, but another node of its cluster may.
        private boolean gone() {
            return switch (greeting) {
                case Greeting.Met met ->
                        met.seal() == SealStatus.SEALED || met.seal() == SealStatus.REMOVED;
                case Greeting.NotMet not -> NodesReader.isGone(not.why()) || isBalancer(not.why());
            };
        }

        /// Returns true for the answer of a load balancer that has no healthy node.
        private static boolean isBalancer(VaultFailure why) {
            return why instanceof VaultFailure.NotVault f && f.mayLackNode();
        }
    }

    /// Returns the first answer. A refusal is an answer, so nothing is tried after it.
    public Found in(ServerAddress server) {
        List<Found> gone = new ArrayList<>();
        for (NodeAddress at : server.entered()) {
            Found found = greetPods(at, server.entered());
            if (!found.gone()) {
                return found;
            }
            gone.add(found);
        }
        return gone.stream()
                .filter(f -> gone.size() == 1 || f.greeting() instanceof Greeting.Met)
                .findFirst()
                .orElseGet(() -> none(gone));
    }

    /// In Kubernetes, tries one pod after the other. Prefers the answer of a sealed pod to that of an unreachable one.
    private Found greetPods(NodeAddress at, List<NodeAddress> entered) {
        Found best = greet(clients, at, entered);
        Optional<PodAddresses> pods = clients.network().transport().pods();
        while (best.gone() && pods.isPresent() && pods.get().nextEntry()) {
            clients.closeIdle();
            // All pods have one address, and a canceled request may still hold its connection.
            Found next = greet(clients.withNewReadPool(), at, entered);
            if (next.gone()) {
                next.clients().closeIdle();
            }
            if (!next.gone() || !(best.greeting() instanceof Greeting.Met)) {
                best = next;
            }
        }
        if (pods.isPresent()
                && best.greeting() instanceof Greeting.NotMet not
                && not.why() instanceof VaultFailure.Unreachable why) {
            // The address is invented, so the usual advice to check it would mislead.
            VaultFailure none =
                    new VaultFailure.RouteFailed(
                            why.tried(),
                            "no pod of this cluster is reachable",
                            "Check the pods with kubectl.",
                            why.words());
            return new Found(
                    best.addresses(), new Greeting.NotMet(none, not.steps()), best.clients());
        }
        return best;
    }

    private Found greet(HttpClients through, NodeAddress at, List<NodeAddress> entered) {
        TrustedAddresses addresses =
                new TrustedAddresses(
                        at, entered.stream().filter(other -> !other.equals(at)).toList());
        ConnectionAttempt attempt = new ConnectionAttempt(begun);
        ReadClient client = new ReadClient(through.withListener(attempt), addresses, null);
        return new Found(addresses, new ServerProbe(client, attempt).greet(at), through);
    }

    /// Names the reason of each address, and how far the first attempt got.
    private static Found none(List<Found> gone) {
        List<Greeting.NotMet> all =
                gone.stream()
                        .map(Found::greeting)
                        .filter(Greeting.NotMet.class::isInstance)
                        .map(Greeting.NotMet.class::cast)
                        .toList();
        String words =
                all.stream()
                        .map(Greeting.NotMet::why)
                        .map(f ->
                                f.words().isEmpty()
                                        ? f.brief()
                                        : f.tried().address() + ": " + f.words())
                        .collect(Collectors.joining("; "));
        Greeting.NotMet first = all.getFirst();
        return new Found(
                gone.getFirst().addresses(),
                new Greeting.NotMet(
                        new VaultFailure.Unreachable(first.why().tried(), words), first.steps()),
                gone.getFirst().clients());
    }
}
