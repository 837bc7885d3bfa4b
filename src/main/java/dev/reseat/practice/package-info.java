/// Starts a [PracticeCluster]: servers inside this process that answer like recorded ones, with the problem that the user chooses.
package dev.reseat.practice;
