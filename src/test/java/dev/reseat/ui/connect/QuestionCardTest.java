package dev.reseat.ui.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.ui.connect.model.SignInQuestions;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.SignInQuestion;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;

@Headless
class QuestionCardTest {
    /// A browser may need seconds to fail.
    @Test
    void aBrowserThatFailsLateLeavesTheNextQuestionAlone() {
        Toolkit.run(() -> {
            SignInQuestions asked = new ConnectScreen().model().asked();
            QuestionCard card = new QuestionCard(asked);
            List<OpenLink> links = new ArrayList<>();
            card.addEventHandler(OpenLink.ASKED, links::add);
            var _ = asked.apply(new SignInQuestion.OpenPage("https://id.example.com", ""));
            NodeAddress server = new NodeAddress("http://bao.example.com:8200");
            var _ = asked.apply(new SignInQuestion.SendUnencrypted(server));
            String question = title(card);
            links.getFirst().fail();
            assertEquals(question, title(card));
        });
    }

    private static String title(QuestionCard card) {
        return ((Label) card.getChildren().getFirst()).getText();
    }
}
