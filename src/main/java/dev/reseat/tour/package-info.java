/// The unattended reload of `--tour`: it drives the window's models without a user, prints the run, and saves pictures and
/// `cells.json`. It has no rule of safety of its own: `session` decides what is sent.
package dev.reseat.tour;
