/// Holds the Connect screen's form, and signs in with it, in [ConnectModel].
package dev.reseat.ui.connect.model;
