/// Holds the user's folders, defaults, environment, saved connections and secrets.
package dev.reseat.profile;
