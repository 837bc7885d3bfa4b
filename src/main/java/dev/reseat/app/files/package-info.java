/// Stores small files of the user: preferences, reports, seen clusters and temporary mounts.
package dev.reseat.app.files;
