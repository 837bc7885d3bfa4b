package dev.reseat.tunnel;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The program that ssh starts for a question. It passes the question to the running Reseat, and prints the answer for ssh.
public final class AskPassProgram {
    /// Holds the port and the key of [AskPass].
    static final String VARIABLE = "RESEAT_ASKPASS";

    private AskPassProgram() {}

    /// Returns true if ssh has started Reseat's launcher for a question, as it does on Windows.
    public static boolean called(Map<String, String> environment) {
        return environment.containsKey(VARIABLE) && Programs.WINDOWS;
    }

    public static void main(String[] question) {
        String[] portAndKey = System.getenv().getOrDefault(VARIABLE, "").split(" ", 2);
        try (Socket reseat = new Socket(Proxy.NO_PROXY)) {
            reseat.connect(ProcessForward.loopback(Integer.parseInt(portAndKey[0])));
            DataOutputStream out = new DataOutputStream(reseat.getOutputStream());
            out.writeUTF(portAndKey[portAndKey.length - 1]);
            out.writeUTF(System.getenv().getOrDefault("SSH_ASKPASS_PROMPT", ""));
            out.writeUTF(String.join(" ", question));
            String answer = new DataInputStream(reseat.getInputStream()).readUTF();
            System.out.writeBytes((answer + "\n").getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (IOException | NumberFormatException _) {
            System.exit(1);
        }
    }
}
