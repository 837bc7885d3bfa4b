package dev.reseat.real;

import dev.reseat.servers.SharedVault;

@SharedVault
class TrialVaultRealTest extends TrialCases {}
