/// Describes the result of one request to a server, or why there is none.
package dev.reseat.vault.answer;
