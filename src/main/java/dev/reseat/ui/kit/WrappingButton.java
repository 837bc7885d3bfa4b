package dev.reseat.ui.kit;

import javafx.scene.control.Button;

/// A button that wraps, also inside a long name.
final class WrappingButton extends Button {
    WrappingButton(String text) {
        super(text);
        setWrapText(true);
    }

    @Override
    protected double computePrefHeight(double width) {
        return LongWords.height(this, width, super.computePrefHeight(width));
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        LongWords.draw(this);
    }
}
