/// Sorts, filters and exports the rows of any table, in [TableModel].
package dev.reseat.ui.table;
