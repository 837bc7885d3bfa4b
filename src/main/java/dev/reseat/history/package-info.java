/// Stores runs in SQLite ([SqliteJournal]), and exports them as JSON, CSV and Markdown ([RunReports]).
package dev.reseat.history;
