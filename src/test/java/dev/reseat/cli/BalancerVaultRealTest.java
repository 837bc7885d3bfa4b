package dev.reseat.cli;

import dev.reseat.servers.SharedVault;

@SharedVault
class BalancerVaultRealTest extends ThroughBalancer {}
