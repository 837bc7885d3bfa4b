package dev.reseat.ui.state;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountPath;
import java.util.Optional;

/// A namespace to switch to.
///
/// @param mount selected and opened on arrival
public record OtherNamespace(Namespace namespace, Optional<MountPath> mount) {}
