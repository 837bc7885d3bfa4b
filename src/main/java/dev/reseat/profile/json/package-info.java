/// Reads and writes the JSON files that people keep, edit and hand on. Names the line of a mistake, and loses no field.
package dev.reseat.profile.json;
