package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.OfferedSettings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionEditorTest {
    private final UiServices services = FakeServices.atOnce();
    private final SavedConnections saved = services.connections();
    private final Form form = new Form(OfferedSettings.NOTHING, saved);
    private final ConnectionEditor editor = new ConnectionEditor(form, services, _ -> {});

    /// Another window.
    private final Form otherForm = new Form(OfferedSettings.NOTHING, saved);

    private final ConnectionEditor other = new ConnectionEditor(otherForm, services, _ -> {});

    private SavedConnection save(String services) {
        editor.create();
        form.address().set("https://" + services + ":8200");
        editor.save();
        return saved.all().getLast();
    }

    @Test
    void whatWasUsedOnceIsThereNextTimeUnderTheNameOfItsHost() {
        form.address().set("https://bao.example.com:8200");
        form.method().set(AuthMethod.LDAP);
        form.user().set("alex");
        form.secret().set("secret");
        editor.remember(Optional.empty(), form.typed());
        assertEquals("bao.example.com", saved.all().getFirst().name());
        assertFalse(saved.all().getFirst().texts().containsValue("secret"));

        editor.create();
        assertEquals("", form.user().get());
        form.address().set("https://bao.example.com:8200");
        form.method().set(AuthMethod.LDAP);
        form.user().set("alex");
        editor.remember(Optional.empty(), form.typed());
        assertEquals(1, saved.all().size());
        assertEquals(Optional.of(saved.all().getFirst()), editor.selectedProperty().get());
    }

    @Test
    void aNewWindowOffersWhatNoOtherUses() {
        SavedConnection first = save("a");
        SavedConnection second = save("b");
        use(first);
        editor.start();
        assertEquals(Optional.of(second), editor.selectedProperty().get());
        use(second);
        editor.start();
        assertEquals(Optional.empty(), editor.selectedProperty().get());
        assertEquals("", form.address().get());
    }

    @Test
    void aNewStartBeginsWithWhatWasUsedLast() {
        save("a");
        SavedConnection second = save("b");
        save("c");
        editor.used(second.name());
        editor.start();
        assertEquals(Optional.of(second), editor.selectedProperty().get());
    }

    private void use(SavedConnection connection) {
        Connection used =
                Connection.of(
                        connection,
                        new FakeCluster(SampleCluster.full()),
                        new NodeAddress(connection.address()));
        services.windows()
                .tell(
                        connection,
                        Optional.of(
                                new OpenConnection(
                                        used,
                                        Optional.empty(),
                                        false,
                                        Optional.empty(),
                                        () -> {})));
    }

    @Test
    void aSavedConnectionChangesOnlyWhenTheUserSaves() {
        SavedConnection first = save("a");
        assertFalse(editor.changedProperty().get());
        form.namespace().set("team-a");
        assertTrue(editor.changedProperty().get());
        assertEquals(List.of(first), saved.all());
        editor.save();
        assertEquals("team-a", saved.all().getFirst().namespace());
        assertFalse(editor.changedProperty().get());
    }

    @Test
    void whatIsTypedIsThereAgainUnlessTheSameConnectionIsSelectedOnceMore() {
        SavedConnection first = save("a");
        SavedConnection second = save("b");
        editor.select(first);
        form.user().set("alex");
        editor.select(second);
        assertEquals("", form.user().get());
        editor.select(first);
        assertEquals("alex", form.user().get());
        editor.select(first);
        assertEquals("", form.user().get());
    }

    @Test
    void theSecretOfOneConnectionIsNotSentToAnother() {
        SavedConnection first = save("a");
        save("b");
        form.secret().set("secret of b");
        editor.select(first);
        assertEquals("", form.secret().get());
    }

    @Test
    void whatAnotherWindowSavesIsShownAtOnce() {
        SavedConnection first = save("a");
        form.secret().set("typed");
        other.select(first);
        otherForm.readOnly().set(true);
        other.save();
        assertTrue(form.readOnly().get());
        assertFalse(editor.changedProperty().get());
        assertEquals("typed", form.secret().get());

        otherForm.address().set("https://moved:8200");
        other.save();
        assertEquals("https://moved:8200", form.address().get());
        assertEquals("", form.secret().get(), "not meant for this server");
    }

    @Test
    void whatIsTypedHereIsSavedOverWhatAnotherWindowHasSaved() {
        SavedConnection first = save("a");
        form.namespace().set("mine");
        other.select(first);
        otherForm.readOnly().set(true);
        otherForm.namespace().set("theirs");
        other.save();
        assertEquals("mine", form.namespace().get());
        assertTrue(form.readOnly().get(), "protected from now on");
        assertTrue(editor.changedProperty().get());

        editor.save();
        assertEquals(1, saved.all().size());
        assertEquals("mine", saved.all().getFirst().namespace());
        assertTrue(saved.all().getFirst().readOnly());
    }

    @Test
    void whatIsTypedAboutAConnectionSurvivesItsChangeInAnotherWindow() {
        SavedConnection first = save("a");
        form.user().set("alex");
        save("b");
        other.select(first);
        otherForm.readOnly().set(true);
        other.save();
        editor.select(saved.all().getFirst());
        assertEquals("alex", form.user().get());
        assertTrue(form.readOnly().get());
    }

    @Test
    void onlyADeletedConnectionIsNoLongerSelected() {
        SavedConnection first = save("a");
        save("b");
        editor.select(first);
        saved.move(first, 1);
        assertEquals(Optional.of(first), editor.selectedProperty().get());
        other.delete(first);
        assertEquals(Optional.empty(), editor.selectedProperty().get());
        assertEquals(first.address(), form.address().get());
    }

    @Test
    void aDeletedConnectionComesBackSelected() {
        SavedConnection first = save("a");
        editor.delete(first);
        assertEquals(Optional.empty(), editor.selectedProperty().get());
        editor.undelete();
        assertEquals(Optional.of(first), editor.selectedProperty().get());
    }
}
