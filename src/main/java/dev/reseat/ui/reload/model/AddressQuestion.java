package dev.reseat.ui.reload.model;

import dev.reseat.vault.address.NodeAddress;
import java.util.List;

/// The question whether the token may go to addresses that only the cluster names.
///
/// @param addresses those that the user hasn't accepted, in order
/// @param open false after *Not now*
/// @param toggle postpones an open question, and opens a postponed one
public record AddressQuestion(
        List<NodeAddress> addresses, boolean open, Runnable send, Runnable toggle) {

    /// Returns true if nobody else can read the token on its way, so that Reseat recommends sending it.
    public boolean encrypted() {
        return addresses.stream().allMatch(address -> address.equals(address.with("https")));
    }
}
