package dev.reseat.ui.window;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.text.Messages;

public enum Screen {
    BOARD("board", "board.title", Icon.BOARD),
    MOUNTS("mounts", "mounts.title", Icon.MOUNTS),
    PLUGINS("plugins", "plugins.title", Icon.PLUGINS),
    NODES("nodes", "nodes.title", Icon.NODES),
    RESULTS("evidence", "reload.evidence", Icon.CHECK);

    private final String id;
    private final String title;
    private final Icon icon;

    Screen(String id, String title, Icon icon) {
        this.id = id;
        this.title = title;
        this.icon = icon;
    }

    public String id() {
        return id;
    }

    Icon icon() {
        return icon;
    }

    public String label() {
        return Messages.text(title);
    }
}
