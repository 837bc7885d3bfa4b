package dev.reseat.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.IntStream;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okio.Buffer;
import okio.ByteString;

/// A registry on loopback with one image, which holds one program.
public final class ImageRegistry implements AutoCloseable {
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final int BLOCK = 512;

    private final MockWebServer server = new MockWebServer();

    public ImageRegistry(PluginFile plugin) throws IOException {
        ByteString layer = tar(plugin);
        ByteString config =
                ByteString.encodeUtf8(
                        """
                        {"architecture": "amd64", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["%s"]}}
                        """
                                .formatted(digest(layer)));
        ByteString manifest =
                ByteString.encodeUtf8(
                        """
                        {"schemaVersion": 2, "mediaType": "%s",
                         "config": {"mediaType": "application/vnd.oci.image.config.v1+json", "digest": "%s", "size": %d},
                         "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar", "digest": "%s", "size": %d}]}
                        """
                                .formatted(
                                        MANIFEST,
                                        digest(config),
                                        config.size(),
                                        digest(layer),
                                        layer.size()));
        Map<String, ByteString> blobs = Map.of(digest(config), config, digest(layer), layer);
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        ByteString body =
                                blobs.getOrDefault(
                                        request.getUrl().pathSegments().getLast(), manifest);
                        return new MockResponse.Builder()
                                .addHeader("Content-Type", MANIFEST)
                                .body(new Buffer().write(body))
                                .build();
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    public String image() {
        return "127.0.0.1:" + server.getPort() + "/plugin";
    }

    private static String digest(ByteString blob) {
        return "sha256:" + blob.sha256().hex();
    }

    private static ByteString tar(PluginFile plugin) throws IOException {
        byte[] program = Files.readAllBytes(plugin.file());
        byte[] header = new byte[BLOCK];
        put(header, 0, plugin.command());
        put(header, 100, "0000755");
        put(header, 124, "%011o".formatted(program.length));
        // The checksum counts its own field as spaces. The 0 after it means a regular file.
        put(header, 148, "        0");
        put(header, 148, "%06o\0".formatted(IntStream.range(0, BLOCK).map(i -> header[i]).sum()));
        byte[] end = new byte[Math.floorMod(-program.length, BLOCK) + 2 * BLOCK];
        return new Buffer().write(header).write(program).write(end).readByteString();
    }

    private static void put(byte[] header, int at, String text) {
        System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, header, at, text.length());
    }

    @Override
    public void close() {
        server.close();
    }
}
