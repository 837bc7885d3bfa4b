/// Decides what the user should do next: rules propose steps, objections hold some back, and one is recommended.
package dev.reseat.reload.adviser;
