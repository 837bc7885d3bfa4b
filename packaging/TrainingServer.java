import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSocket;

/// A server for `train.sh` that speaks TLS and HTTP/2, as real servers do and the practice cluster doesn't. Gives one answer to all
/// requests, and prints its port. The properties `javax.net.ssl.keyStore…` name its key.
final class TrainingServer {
    private static final byte[] ANSWER = """
            {"initialized": true, "sealed": false, "standby": false, "version": "2.7.2", "data": {}}
            """.getBytes(StandardCharsets.UTF_8);

    // frames and flags of RFC 9113
    private static final int PREFACE_LENGTH = 24;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final byte[] STATUS_200 = {(byte) 0x88};

    private TrainingServer() {}

    public static void main(String[] args) throws IOException {
        ServerSocket server = SSLServerSocketFactory.getDefault().createServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        System.out.print(server.getLocalPort() + "\n");
        while (true) {
            SSLSocket client = (SSLSocket) server.accept();
            client.setHandshakeApplicationProtocolSelector((_, _) -> "h2");
            Thread.startVirtualThread(() -> answer(client));
        }
    }

    private static void answer(SSLSocket client) {
        try (client) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            in.readFully(new byte[PREFACE_LENGTH]);
            out.write(frame(SETTINGS, 0, 0, new byte[0]));
            while (true) {
                int lengthAndType = in.readInt();
                in.readByte();
                int stream = in.readInt();
                in.readFully(new byte[lengthAndType >>> 8]);
                if ((lengthAndType & 0xff) == HEADERS) {
                    out.write(frame(HEADERS, END_HEADERS, stream, STATUS_200));
                    out.write(frame(DATA, END_STREAM, stream, ANSWER));
                }
            }
        } catch (IOException _) {
            // The client has left.
        }
    }

    private static byte[] frame(int type, int flags, int stream, byte[] content) {
        return ByteBuffer.allocate(9 + content.length)
                .putInt(content.length << 8 | type).put((byte) flags).putInt(stream).put(content).array();
    }
}
