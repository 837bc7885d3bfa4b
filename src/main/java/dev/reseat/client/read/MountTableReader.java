package dev.reseat.client.read;

import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;

/// Reads the two mount tables for one refresh. If one is denied, uses the table of mounts that the token can access. A
/// single answer to that serves both.
public final class MountTableReader {
    private final ReadClient client;
    private final Supplier<NodeAddress> at;
    private final Namespace namespace;
    private final boolean own;
    private MountTableParser.@Nullable Both touchable;

    public MountTableReader(ReadClient client, Supplier<NodeAddress> at, Namespace namespace) {
        this(client, at, namespace, false);
    }

    /// @param own true for what the node itself runs: one that would forward the request then gives nothing
    MountTableReader(
            ReadClient client, Supplier<NodeAddress> at, Namespace namespace, boolean own) {
        this.client = client;
        this.at = at;
        this.namespace = namespace;
        this.own = own;
    }

    /// Mounts of secrets engines by path. Partial if only those that the token can access are known.
    public Part<List<Mount>> secrets(InstantSource clock) {
        return part(
                () -> table("sys/mounts", MountPath::secret),
                MountTableParser.Both::secrets,
                clock);
    }

    /// Mounts of auth methods by path. Partial if only those that the token can access are known.
    public Part<List<Mount>> auths(InstantSource clock) {
        return part(() -> table("sys/auth", MountPath::auth), MountTableParser.Both::auths, clock);
    }

    private Part<List<Mount>> part(
            PartReader<List<Mount>> whole,
            Function<MountTableParser.Both, List<Mount>> accessible,
            InstantSource clock) {
        try {
            return new Part.Known<>(whole.read(), clock.instant());
        } catch (RequestFailedException u) {
            if (!(u.why() instanceof VaultFailure.Denied denied)) {
                return PartReader.unreadable(u);
            }
            return ofToken()
                    .<Part<List<Mount>>>map(both ->
                            new Part.Partial<>(
                                    remembered(accessible.apply(both)), clock.instant(), denied))
                    .orElseGet(() -> PartReader.unreadable(u));
        }
    }

    private List<Mount> table(String path, Function<String, MountPath> toPath)
            throws RequestFailedException {
        ReadRequest q = ReadRequest.get(at.get(), path).in(namespace);
        return remembered(list(q, p -> MountTableParser.of(p, toPath)));
    }

    /// Tells the redactor the mounts' options, which a plugin's error can quote.
    private List<Mount> remembered(List<Mount> mounts) {
        mounts.forEach(client.redactor().launchValues()::addMount);
        return mounts;
    }

    private <T> T list(ReadRequest q, Function<JsonParser, T> reading)
            throws RequestFailedException {
        return client.list(own ? q.unforwarded() : q, reading);
    }

    /// Empty if even this request fails. The first refusal is then more useful to the user.
    private synchronized Optional<MountTableParser.Both> ofToken() {
        try {
            if (touchable == null) {
                ReadRequest q = ReadRequest.get(at.get(), "sys/internal/ui/mounts").in(namespace);
                touchable = list(q, MountTableParser::ofToken);
            }
            return Optional.of(touchable);
        } catch (RequestFailedException u) {
            return Optional.empty();
        }
    }
}
