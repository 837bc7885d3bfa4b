/// Reads and writes the JSON files that people edit and hand on, names the line of a mistake, and loses no field.
package dev.reseat.profile.json;
