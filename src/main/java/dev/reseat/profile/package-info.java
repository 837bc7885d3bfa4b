/// The folders, defaults, environment, saved connections and secrets of the person who uses Reseat. Knows no window.
package dev.reseat.profile;
