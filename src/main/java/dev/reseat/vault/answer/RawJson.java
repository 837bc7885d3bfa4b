package dev.reseat.vault.answer;

import java.util.List;

/// The server's own JSON about one item, to show and to copy. Reseat never parses it and never writes it to disk.
///
/// Values that may be secrets are removed; their names stay. Servers return a plugin's `args` and a mount's `options`
/// verbatim, whatever an administrator has put there (recorded and tested: OpenBao 2.7.2, Vault 1.15.4). They never return
/// a plugin's `env`. The envelope of an answer (`auth`, `wrap_info`, `lease_id`) is removed too.
///
/// @param asked the request, such as `GET /v1/sys/mounts/kv`; `one row of …` if the server only has a list
/// @param json the object about this item, indented, with the server's field order
/// @param withheld names of removed values, such as `args` or `options.password`; usually empty
/// @param declarative true for a catalog row that is defined in the server's configuration, which restores it at the next
///     SIGHUP or start; OpenBao from 2.5 reports this for single rows, never in the list
public record RawJson(String asked, Part<String> json, List<String> withheld, boolean declarative) {
    public RawJson(String asked, Part<String> json, List<String> withheld) {
        this(asked, json, withheld, false);
    }

    public RawJson {
        withheld = List.copyOf(withheld);
    }
}
