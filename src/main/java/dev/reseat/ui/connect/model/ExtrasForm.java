package dev.reseat.ui.connect.model;

import javafx.beans.property.StringProperty;

/// The values typed for a connection that most people leave empty, as `ConnectionExtras` explains them.
public record ExtrasForm(
        StringProperty addresses,
        StringProperty proxy,
        StringProperty note,
        StringProperty signInNamespace,
        HeadersForm headers) {}
