/// Lists in [TraitsTable] how each product and version behaves.
package dev.reseat.vault.traits;
