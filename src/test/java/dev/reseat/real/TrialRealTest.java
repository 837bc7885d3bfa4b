package dev.reseat.real;

import dev.reseat.servers.SharedCluster;

@SharedCluster
class TrialRealTest extends TrialCases {}
