package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.connect.ConnectScreen;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormTest {
    private static final String FIRST = "https://vault-1.example.com:8200";

    /// From the browser's address bar.
    private static final String COPIED = "https://bao:8200/ui/vault/secrets?namespace=team-a";

    private final Form form = new ConnectScreen().model().form();

    @Test
    void otherAddressesKeepTheirOrder() {
        form.address().set(FIRST);
        form.extras().addresses().set(" https://vault-3.example.com/, https://vault-2.example.com");
        assertEquals(Optional.empty(), form.mistake());
        assertEquals(
                List.of(
                        new NodeAddress(FIRST),
                        new NodeAddress("https://vault-3.example.com"),
                        new NodeAddress("https://vault-2.example.com")),
                form.server().entered());
    }

    @ParameterizedTest
    @CsvSource({
        "vault-2.example.com, Begin the address with https://",
        "http://vault-2.example.com:8200, Use https for http://vault-2.example.com:8200 too."
    })
    void eachIsCheckedAsTheFirstIs(String other, String says) {
        form.address().set(FIRST);
        form.extras().addresses().set("https://vault-3.example.com " + other);
        String mistake = form.mistake().orElse("none");
        assertTrue(mistake.contains(says), mistake);
    }

    @Test
    void theOfferBringsNoAddressOfAnotherCluster() {
        form.extras().addresses().set("https://vault-3.example.com");
        form.takeOffer();
        form.address().set("https://other.example.com");
        assertEquals(Route.USUAL, form.server().route());
    }

    @Test
    void aCopiedAddressNamesItsNamespace() {
        form.address().set(COPIED);
        assertEquals("team-a", form.namespace().get());
        assertEquals("https://bao:8200", form.typed().address());
        form.address().set("https://bao:8200/ui/vault/secrets?namespace=team-b");
        assertEquals(new Namespace("team-b"), form.server().namespace());
    }

    @Test
    void aTypedNamespaceStays() {
        form.namespace().set("mine");
        form.address().set(COPIED);
        assertEquals("mine", form.namespace().get());
        form.address().set("https://bao:8200");
        assertEquals("mine", form.namespace().get());
    }

    @Test
    void anImportedConnectionHasTheNamespaceOfItsAddress() {
        SavedConnection imported = SavedConnection.of(Map.of("name", "a", "address", COPIED));
        assertEquals("team-a", imported.namespace());
        assertEquals(imported, SavedConnection.of(imported.texts()));
    }

    @Test
    void aServerOnThisComputerIsLocalAndAnyOtherCountsAsProduction() {
        form.address().set("http://127.0.0.1:8200");
        assertEquals(Environment.LOCAL, form.environment().get());
        form.address().set("https://127.example.com:8200");
        assertEquals(Environment.PRODUCTION, form.environment().get());
    }

    @Test
    void aChosenEnvironmentOutlivesACorrectedPort() {
        form.address().set("https://localhost:820");
        form.environment().set(Environment.PRODUCTION);
        form.address().set("https://localhost:8200");
        assertEquals(Environment.PRODUCTION, form.environment().get());
    }

    @Test
    void anotherHostNeverLowersWhatWasChosenAndMayRaiseIt() {
        form.address().set("https://bao.example.com:8200");
        form.environment().set(Environment.STAGING);
        form.address().set("https://localhost:8200");
        assertEquals(Environment.STAGING, form.environment().get());
        form.address().set("https://other.example.com:8200");
        assertEquals(Environment.PRODUCTION, form.environment().get());
    }
}
