package dev.reseat.client.read;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.AllNamespaces.NamespaceMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Reads the mount tables of many namespaces, a few at a time, and publishes the growing result.
///
/// Publishing costs time for every namespace, so it happens only about 50 times, but at least once a second.
public final class AllNamespacesReader {
    private static final int PARTS = 50;
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final Consumer<AllNamespaces> partly;
    private final BooleanSupplier cancelled;
    private final List<NamespaceMounts> namespaces = new ArrayList<>();
    private final InstantSource clock;
    private int unpublished;
    private Instant publishedAt = Instant.EPOCH;

    public AllNamespacesReader(
            Consumer<AllNamespaces> partly, BooleanSupplier cancelled, InstantSource clock) {
        this.clock = clock;
        this.partly = partly;
        this.cancelled = cancelled;
    }

    public void readAll(
            Namespace top, Part<NamespaceTree> tree, Function<Namespace, NamespaceMounts> reading) {
        List<Namespace> every = new ArrayList<>(List.of(top));
        tree.known().ifPresent(t -> t.below().forEach(child -> every.add(child.namespace())));
        for (Namespace n : every) {
            namespaces.add(new NamespaceMounts(n, new Part.Awaited<>(), new Part.Awaited<>()));
        }
        publish(tree, false);
        new Lanes()
                .each(
                        IntStream.range(0, namespaces.size()).boxed().toList(),
                        i -> {
                            if (!cancelled.getAsBoolean()) {
                                add(tree, i, reading.apply(every.get(i)));
                            }
                        });
        publish(tree, true);
    }

    private synchronized void add(Part<NamespaceTree> tree, int i, NamespaceMounts mounts) {
        namespaces.set(i, mounts);
        unpublished++;
        if (unpublished >= namespaces.size() / PARTS
                || Duration.between(publishedAt, clock.instant()).compareTo(SLOW) >= 0) {
            publish(tree, false);
        }
    }

    private synchronized void publish(Part<NamespaceTree> tree, boolean ended) {
        unpublished = 0;
        publishedAt = clock.instant();
        partly.accept(new AllNamespaces(tree, namespaces, ended));
    }
}
