/// Drives the window through a reload without a user (`--tour`), and saves pictures and `cells.json`.
package dev.reseat.tour;
