package dev.reseat.practice;

import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.PluginFile;

/// Gives a practice cluster a defect that none of its scenarios has.
public final class Spoiled {
    private Spoiled() {}

    /// Lets the newest `corp-sso` start on every node, and then fail to initialize.
    public static void cannotInitialize(PracticeCluster cluster, String words) {
        PluginFile.Trouble trouble = new PluginFile.Trouble.InitialisingFails(words);
        for (Node node : cluster.state().nodes()) {
            node.files()
                    .computeIfPresent(EverydayInventory.NEWEST_SSO, (_, file) -> file.in(trouble));
        }
    }
}
