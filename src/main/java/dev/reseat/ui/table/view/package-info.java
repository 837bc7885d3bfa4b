/// Shows a table with its filters, menus and saved views, in [TablePage].
package dev.reseat.ui.table.view;
