/// Connection and refresh: what is read, when, and how the window reports it. Entry types: {@link dev.reseat.ui.refresh.LiveConnection}
/// and {@link dev.reseat.ui.refresh.LiveModel}.
package dev.reseat.ui.refresh;
