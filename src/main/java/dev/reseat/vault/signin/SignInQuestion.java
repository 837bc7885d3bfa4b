package dev.reseat.vault.signin;

import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// An action or input of the user for which a sign-in waits.
public sealed interface SignInQuestion {
    /// Sign in on a web page. An answer is needed only if the browser can't reach Reseat: the address where it ended.
    ///
    /// @param portOwner the program that uses the port which most roles allow, if Reseat had to take another; else empty
    record OpenPage(String link, String portOwner) implements SignInQuestion {}

    /// Sign in on a web page, on this computer or another. The question ends by itself once the server has been told.
    ///
    /// @param code to type on the page; empty for none
    record AwaitPage(String link, String code) implements SignInQuestion {}

    /// Type a code from an authenticator.
    record Passcode(String method) implements SignInQuestion {}

    /// Confirm the sign-in on another device, such as a phone. The question ends by itself once the server has been told.
    ///
    /// @param number to select on that device; empty for none
    record Confirm(String method, String number) implements SignInQuestion {}

    /// Select one of several second factors. The answer is its ID.
    record SelectFactor(List<Factor> allowed) implements SignInQuestion {}

    /// A second factor that the server accepts.
    ///
    /// @param passcode true if it needs a code, false if it is confirmed on another device
    record Factor(String id, String name, boolean passcode) {}

    /// Decide whether secrets may be sent to this address, although others on the network can read them. Any answer is a yes.
    record SendUnencrypted(NodeAddress server) implements SignInQuestion {}

    /// Shows a question. The user completes the answer, or cancels it to end the sign-in.
    interface Asker extends Function<SignInQuestion, CompletableFuture<String>> {}
}
