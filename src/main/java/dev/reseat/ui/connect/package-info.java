/// Shows the Connect screen in [ConnectView]: saved connections, the form and the practice cluster.
package dev.reseat.ui.connect;
