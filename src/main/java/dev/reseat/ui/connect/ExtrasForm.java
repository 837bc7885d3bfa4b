package dev.reseat.ui.connect;

import javafx.beans.property.StringProperty;

/// The values typed for a connection that most people leave empty, as `ConnectionExtras` explains them.
record ExtrasForm(
        StringProperty addresses,
        StringProperty proxy,
        StringProperty note,
        StringProperty signInNamespace,
        HeadersForm headers) {}
