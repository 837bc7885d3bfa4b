package dev.reseat.ui.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import java.util.List;
import org.junit.jupiter.api.Test;

class MethodChoiceTest {
    private static final AuthMount CORP = new AuthMount(AuthMethod.OIDC, "corp", "");
    private static final AuthMount PEOPLE = new AuthMount(AuthMethod.LDAP, "people", "Staff");

    private final ConnectScreen screen = new ConnectScreen();
    private final ConnectModel model = screen.model();
    private boolean typing;
    private final MethodChoice choice = new MethodChoice(model, () -> typing);

    private void look(AuthMount... named) {
        screen.server().naming(named);
        model.form().address().set("https://bao.example.com:8200");
        model.previewServer();
    }

    private String selected() {
        return model.form().method().get() + " " + model.form().mount().get();
    }

    @Test
    void whatTheServerNamesComesFirstAndIsPreselected() {
        look(CORP, PEOPLE);
        assertEquals(List.of(CORP, PEOPLE), choice.offered().getValue().subList(0, 2));
        assertEquals("OIDC corp", selected());
        look();
        assertEquals("TOKEN ", selected());
    }

    @Test
    void aServerThatNamesNothingChangesNothing() {
        choice.selected().set(AuthMount.usual(AuthMethod.LDAP));
        model.form().mount().set("people");
        look();
        assertEquals("LDAP people", selected());
        assertEquals(AuthMethod.values().length, choice.offered().getValue().size());
    }

    @Test
    void whatTheUserHasSelectedStays() {
        choice.selected().set(AuthMount.usual(AuthMethod.USERPASS));
        look(CORP);
        assertEquals("USERPASS ", selected());
    }

    @Test
    void aTokenThatIsBeingPastedIsNotTakenForAPassword() {
        typing = true;
        look(PEOPLE);
        assertEquals("TOKEN ", selected());
        typing = false;
        model.form().secret().set("s.typed");
        look(PEOPLE, CORP);
        assertEquals("TOKEN ", selected());
        assertEquals("s.typed", model.form().secret().get());
    }

    @Test
    void selectingAMountFillsInItsPathAndAnotherMethodForgetsIt() {
        look(PEOPLE);
        choice.selected().set(AuthMount.usual(AuthMethod.USERPASS));
        assertEquals("USERPASS ", selected());
        choice.selected().set(PEOPLE);
        assertEquals("LDAP people", selected());
        model.form().mount().set("ldap");
        assertEquals(AuthMount.usual(AuthMethod.LDAP), choice.selected().get());
    }
}
