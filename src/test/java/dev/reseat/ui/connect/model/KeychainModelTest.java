package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeKeychain;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.answer.VaultFailure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Secrets in the system's keychain.
class KeychainModelTest {
    private static final String ADDRESS = "https://bao.example.com:8200";
    private static final String ENTRY = "Reseat: " + ADDRESS + "/v1/auth/token";

    private final ConnectScreen screen = new ConnectScreen();
    private final UiServices services = screen.services();
    private final FakeKeychain keychain = (FakeKeychain) services.keychain();
    private final ConnectModel model = screen.model();

    /// Signs in with a kept password.
    private SavedConnection keep() {
        model.select(services.connections().add(connection(ADDRESS)));
        model.saved().keepSecret(true);
        model.form().secret().set("s.kept");
        model.signIn();
        return screen.saved();
    }

    private static SavedConnection connection(String address) {
        return SavedConnection.of(Map.of("name", address, "address", address));
    }

    private String problem() {
        return ConnectScreen.problem(model);
    }

    @Test
    void theNextTimeNothingNeedsToBeTyped() {
        SavedConnection saved = keep();
        assertEquals(Map.of(ENTRY, "s.kept"), keychain.secrets());

        model.select(saved);
        model.signInIfComplete();

        assertEquals(List.of("s.kept", "s.kept"), screen.server().tokens());
        assertEquals(2, screen.made().size());
    }

    @Test
    void aSecretReachesNoOtherAddress() {
        keep();
        model.form().address().set("https://other.example.com:8200");

        model.signInIfComplete();

        assertEquals(List.of("s.kept"), screen.server().tokens());
        assertTrue(problem().contains("no secret for this connection"), problem());
    }

    @Test
    void aRefusedSecretIsNotKept() {
        ConnectModel refused =
                screen.model(
                        FakeSignIn.failing(new VaultFailure.Unreachable(Example.tried(), "gone")));
        refused.select(connection(ADDRESS));
        refused.saved().keepSecret(true);
        refused.form().secret().set("wrong");
        refused.signIn();

        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void isDeletedAtOnceWhenNoLongerWanted() {
        keep();
        model.saved().keepSecret(false);

        assertEquals(Map.of(), keychain.secrets());
        assertFalse(screen.saved().keepSecret());
    }

    @Test
    void goesWithItsConnectionAndIsAskedForIfThatComesBack() {
        model.saved().delete(keep());
        assertEquals(Map.of(), keychain.secrets());

        model.saved().undelete();
        assertFalse(screen.saved().keepSecret());
    }

    @Test
    void thatOfAnotherUserIsDeletedWhenTheConnectionChanges() {
        keep();
        model.form().user().set("bob");
        model.saved().save();
        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void aConnectionFromTheEnvironmentIsNotSavedTwiceBecauseOfIt() {
        keep();
        model.saved().create();
        ConnectScreen.signIn(model, ADDRESS, "s.other");
        assertEquals(1, services.connections().all().size());
    }

    /// Signs in with what the environment names, so without a saved connection.
    private void signInAnew(boolean keep) {
        model.saved().create();
        model.form().address().set(ADDRESS);
        model.saved().keepSecret(keep);
        model.form().secret().set("s.kept");
        model.signIn();
    }

    @Test
    void isFoundAgainWhoeverTicksItOnlyTheSecondTime() {
        signInAnew(false);
        signInAnew(true);
        assertEquals(Map.of(ENTRY, "s.kept"), keychain.secrets());

        SavedConnection saved = screen.saved();
        assertEquals(List.of(saved), services.connections().all());
        assertTrue(saved.keepSecret());
        model.saved().delete(saved);
        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void thatOfTheUserWhoSignedInLastReplacesTheOther() {
        keep();
        model.form().user().set("bob");
        model.form().secret().set("s.bob");
        model.signIn();
        assertEquals(Map.of(ENTRY + " bob", "s.bob"), keychain.secrets());
    }

    @Test
    void isNotKeptForAServerThatNoSavedConnectionHas() {
        keep();
        ConnectScreen.signIn(model, "https://other.example.com:8200", "s.other");
        assertEquals(Map.of(ENTRY, "s.kept"), keychain.secrets());
        String said = services.notifications().textProperty().get();
        assertTrue(said.endsWith("your changes to this connection aren’t saved."), said);
    }

    @Test
    void isNeverLeftWithoutItsConnection() {
        SavedConnection saved = keep();
        screen.model().saved().delete(saved);
        model.form().secret().set("s.again");
        model.signIn();

        List.copyOf(services.connections().all()).forEach(model.saved()::delete);
        assertEquals(Map.of(), keychain.secrets());
    }

    @Test
    void staysWhileAnotherConnectionUsesIt() {
        SavedConnection saved = keep();
        model.saved().duplicate(saved);

        model.saved().delete(saved);

        assertEquals(Map.of(ENTRY, "s.kept"), keychain.secrets());
    }

    @Test
    void withoutAKeychainTheOptionSaysSo() {
        keychain.lock(true);
        model.select(connection(ADDRESS));
        model.saved().keepSecret(true);

        assertFalse(model.form().keepSecret().get());
        assertEquals("Reseat can’t use a keychain on this computer: it is locked.", problem());
    }

    @Test
    void aSecretThatStaysIsNamedOnTheForm() {
        SavedConnection saved = keep();
        keychain.lock(true);

        model.saved().delete(saved);

        assertEquals(
                "The secret is still in the keychain: it is locked. Delete the entry there.",
                problem());
    }

    @Test
    void aSecretThatStaysAfterASignInIsNamedInTheWindow() {
        model.select(keep());
        keychain.lock(true);
        model.form().user().set("bob");
        model.form().secret().set("s.other");

        model.signIn();

        assertEquals(
                "The secret is still in the keychain: it is locked. Delete the entry there."
                        + " You are signed in, but the keychain couldn’t store the secret: it is locked.",
                services.notifications().textProperty().get());
    }

    @Test
    void aKeychainThatIsLockedLaterCostsTypingOnly() {
        SavedConnection saved = keep();
        keychain.lock(true);
        model.select(saved);
        model.signInIfComplete();
        assertEquals("Couldn’t read the keychain: it is locked. Enter the secret.", problem());

        model.form().secret().set("s.kept");
        model.signIn();

        assertEquals(2, screen.made().size());
        assertTrue(
                services.notifications().textProperty().get().startsWith("You are signed in, but"));
    }
}
