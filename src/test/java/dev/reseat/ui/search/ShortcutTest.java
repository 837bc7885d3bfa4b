package dev.reseat.ui.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.ui.text.Messages;
import org.junit.jupiter.api.Test;

class ShortcutTest {
    @Test
    void keysAreSaidAsPeopleSayThem() {
        assertEquals("F5", new Shortcut("F5").label());
        assertEquals("Alt+1", new Shortcut("Alt+1").label());
        assertEquals(Messages.keys("Ctrl++"), new Shortcut("Shortcut+PLUS").label());
        assertEquals(Messages.keys("Ctrl++"), new Shortcut("Shortcut+ADD").label());
        assertEquals("Shift+Space", new Shortcut("Shift+SPACE").label());
        assertEquals("/", new Shortcut("/").label());
    }

    /// The toolkit treats an unknown key name as a character that can't be typed.
    @Test
    void aNameThatIsNoKeyIsNoShortcut() {
        assertThrows(IllegalArgumentException.class, () -> new Shortcut("Alt+DIGIT1"));
    }

    @Test
    void aLoneSignIsTypedAndALoneLetterIsAKey() {
        assertTrue(new Shortcut("?").typed());
        assertFalse(new Shortcut("F").typed());
    }
}
