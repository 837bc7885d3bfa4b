/// Runs blocking readings at the same time, so that they share one round trip.
package dev.reseat.wave;
