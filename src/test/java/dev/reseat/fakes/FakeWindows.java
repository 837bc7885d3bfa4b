package dev.reseat.fakes;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.state.OpenWindows;
import dev.reseat.ui.state.PracticeStart;
import dev.reseat.ui.text.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Opens nothing, and keeps what the user would be told.
public final class FakeWindows extends OpenWindows {
    private final List<String> said = new ArrayList<>();

    public List<String> said() {
        return said;
    }

    @Override
    public void open(Optional<SavedConnection> connection) {}

    @Override
    public void practiceOnCopy(PracticeStart copy) {}

    @Override
    public void say(Notice notice) {
        said.add(notice.sentence());
    }
}
