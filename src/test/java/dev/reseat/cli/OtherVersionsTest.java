package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.practice.ClusterCopy;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.ByteString;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands on a simulated server of one node, whose answers name another version.
class OtherVersionsTest {
    private static final String SUM = "a".repeat(64);

    @AutoClose private final MockWebServer front = new MockWebServer();
    private final OkHttpClient client = new OkHttpClient();
    @TempDir private Path folder;

    private static PracticeCluster withMounts(SimulatedServer server, int mounts) {
        ClusterCopy copy =
                new ClusterCopy(
                        List.of("node-0"),
                        List.of(new ClusterCopy.Plugin("secret", "lab", "v1.0.0", SUM, "lab")),
                        IntStream.range(0, mounts)
                                .mapToObj(n ->
                                        new ClusterCopy.CopiedMount(
                                                "", "m" + n + "/", "lab", "v1.0.0", "v1.0.0", SUM))
                                .toList(),
                        List.of());
        return PracticeCluster.start(server, copy, Map.of(), Set.of());
    }

    private CommandUser userOf(PracticeCluster practice, UnaryOperator<String> rewrite)
            throws IOException {
        front.start(InetAddress.getLoopbackAddress(), 0);
        String address = "http://127.0.0.1:" + front.getPort();
        String behind = practice.activeAddress().toString();
        front.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        ByteString sent = request.getBody();
                        Request next =
                                new Request.Builder()
                                        .url(behind + request.getTarget())
                                        .header("X-Vault-Token", practice.token())
                                        .method(
                                                request.getMethod(),
                                                sent == null
                                                        ? null
                                                        : RequestBody.create(sent, null))
                                        .build();
                        try (Response response = client.newCall(next).execute()) {
                            return new MockResponse.Builder()
                                    .code(response.code())
                                    .addHeader("Content-Type", "application/json")
                                    .body(
                                            rewrite.apply(
                                                    response.body()
                                                            .string()
                                                            .replace(behind, address)))
                                    .build();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                });
        return new CommandUser(folder).at(address, practice.token());
    }

    private static List<Integer> sizes(CommandUser user, String options) {
        return user.json("reload --plugin lab --dry-run" + options)
                .ends(0)
                .json()
                .at("/plan/steps")
                .valueStream()
                .map(step -> step.path("mounts").size())
                .toList();
    }

    @Test
    void listsInPlaceOfARequestByNameHaveNoCanaryUnlessThePaceIsNamed() throws IOException {
        try (PracticeCluster vault = withMounts(SimulatedServer.VAULT_2_0, 40)) {
            CommandUser user = userOf(vault, answer -> answer.replace("2.0.1", "2.2.3"));

            assertEquals(List.of(32, 8), sizes(user, ""));
            assertEquals(List.of(1, 5, 32, 2), sizes(user, " --pace careful"));
        }
    }

    /// Only its health and seal status have the suffix. Its builtins and its list of nodes name 2.0.0.
    @Test
    void anOpenBaoWithoutItsNumberIsTreatedLikeOneThatHidesIt() throws IOException {
        try (PracticeCluster bao = withMounts(SimulatedServer.OPENBAO_2_7_2, 1)) {
            CommandUser user =
                    userOf(
                            bao,
                            answer ->
                                    answer.replace(
                                            "2.7.2",
                                            answer.contains("\"sealed\"")
                                                    ? "2.0.0-HEAD"
                                                    : "2.0.0"));

            CommandUser.Result plan = user.json("reload --plugin lab --dry-run").ends(0);

            assertEquals(
                    List.of("OPENBAO", "false", "EVERY_NODE"),
                    Stream.of("product", "known", "globalScope")
                            .map(trait -> plan.text("/plan/origin/traits/" + trait))
                            .toList());
        }
    }
}
