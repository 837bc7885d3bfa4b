package dev.reseat.reload;

import dev.reseat.vault.plugins.MountPath;

/// A selected mount that the plan doesn't reload.
///
/// @param why a sentence for the user
public record LeftOut(MountPath path, String why) {}
