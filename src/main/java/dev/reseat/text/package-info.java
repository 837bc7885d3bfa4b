/// Formats and reads plain text for all other packages.
package dev.reseat.text;
