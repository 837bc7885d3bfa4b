/// Answers the API's requests at a practice node, beginning in [RequestFilter].
package dev.reseat.practice.routes;
