package dev.reseat.ui.reload.version;

import dev.reseat.release.DeclaredVersion;
import dev.reseat.release.Program;
import dev.reseat.release.VersionForm;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.plan.InheritedSettings;
import dev.reseat.reload.verdict.FailedChange;
import dev.reseat.session.Connection;
import dev.reseat.session.HistoryCheck;
import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.kit.desktop.TextClipboard;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.reload.plan.NameField;
import dev.reseat.ui.reload.plan.PlanCards;
import dev.reseat.ui.reload.version.NewVersionModel.Subject;
import dev.reseat.ui.text.ErrorText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.PluginBlock;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.DragEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The dialog that registers a new version of a plugin, or gives the block that declares it.
public final class NewVersionView extends Overlay {
    private static final KeyCombination TAB = new KeyCodeCombination(KeyCode.TAB);

    private final NewVersionModel model;
    private final Label title = PanelWidgets.words("", "overlay-title");
    private final TextField version = field("version-number");
    private final TextField sum = field("version-sum");
    private final TextField command = field("version-command");
    private final TextField image = field("version-image");
    private final TextArea arguments = area("version-arguments");
    private final TextArea variables = area("version-variables");
    private final Label place = PanelWidgets.words("", "code", "muted");
    private final NameField name = new NameField("version-confirm-name");
    private final HBox ticket;
    private final CheckBox erase = new CheckBox();
    private final Button choose;
    private final Button register;
    private final Button check;
    private final TextField source = field("version-source");
    private final VBox file = PanelWidgets.field("", command);
    private final VBox container = PanelWidgets.field(Messages.text("version.image"), image);
    private final VBox download = PanelWidgets.field(Messages.text("version.source"), source);
    private final Fold options;
    private final FittedScroll body;
    private final ScrollHint below;
    private @Nullable PluginBlock copied;
    private final Label about = PanelWidgets.words("", "muted");

    /// The program from which the fields were filled.
    private Optional<Program> taken = Optional.empty();

    /// The file name that Reseat filled in. It follows the version until the user changes it or saves the program.
    private String proposed = "";

    /// The settings from which the arguments and the image were filled last.
    private Optional<InheritedSettings> takenOver = Optional.empty();

    private final CardStack shipped = new CardStack("reload-part", this::requestFocus);
    private final Label inherited = PanelWidgets.words("");
    private final Label reading = PanelWidgets.words("", "muted");
    private final CardStack cards = new CardStack("reload-part", this::requestFocus);

    /// Stays in view with the box that it explains, while the form scrolls.
    private final CardStack aboutVariables = new CardStack("reload-part", this::requestFocus);

    public NewVersionView(NewVersionModel model) {
        super("new-version", model::close);
        this.model = model;
        choose =
                PanelWidgets.button(
                        "version-choose", Messages.text("version.choose"), this::choose);
        register =
                PanelWidgets.primary("version-register", "", () -> form().ifPresent(this::submit));
        check =
                PanelWidgets.button(
                        "version-check", Messages.text("version.declare.check"), model::checkNow);
        Button cancel =
                PanelWidgets.button("version-cancel", Messages.text("reload.cancel"), model::close);
        VBox more =
                new VBox(
                        PanelWidgets.field(Messages.text("version.arguments"), arguments),
                        PanelWidgets.field(Messages.text("version.variables"), variables),
                        container);
        more.getStyleClass().add("reload-part");
        options = new Fold("version-more", more);
        VBox number = PanelWidgets.field(Messages.text("version.number"), version);
        HBox.setHgrow(file, Priority.ALWAYS);
        body =
                new FittedScroll(
                        PanelWidgets.column(
                                "overlay-body",
                                about,
                                PanelWidgets.row("reload-buttons", choose, reading),
                                shipped,
                                new HBox(10, number, file),
                                PanelWidgets.field(Messages.text("version.sum"), sum),
                                download,
                                inherited,
                                options,
                                cards));
        below = new ScrollHint(body, cards);
        ticket = ticketRow();
        VBox card =
                new VBox(
                        title,
                        place,
                        body,
                        below,
                        aboutVariables,
                        erase,
                        name,
                        PanelWidgets.row(
                                "reload-buttons",
                                check,
                                ticket,
                                PanelWidgets.space(),
                                cancel,
                                register));
        ask(card);
        card.setOnDragOver(e -> {
            if (e.getDragboard().hasFiles()) {
                e.acceptTransferModes(TransferMode.COPY);
            }
            e.consume();
        });
        card.setOnDragDropped(this::drop);
        for (TextField field : List.of(version, sum, command, image, source, name.input())) {
            field.setOnAction(_ -> register.fire());
        }
        inherited.setId("version-inherited");
        Visibility.whileNotEmpty(inherited);
        model.inheritedProperty().addListener((_, _, now) -> showInherited(now));
        version.textProperty().subscribe(this::followVersion);
        model.release().stateProperty().addListener((_, _, now) -> showRelease(now));
        erase.setId("version-erase");
        aboutVariables.setMinHeight(USE_PREF_SIZE);
        erase.selectedProperty().bindBidirectional(model.erasesProperty());
        model.erasesProperty().subscribe(() -> showState());
        // The consent is for the variables that the user has seen named.
        for (TextInputControl field : List.of(version, variables)) {
            field.textProperty().subscribe(() -> erase.setSelected(false));
        }
        inputs().forEach(i -> i.textProperty().addListener((_, _, _) -> showState()));
        model.subjectProperty().subscribe(this::show);
        model.shownProperty().subscribe(() -> showState());
        model.stepProperty().subscribe(this::showStep);
    }

    /// Brings the result of reading or registering into view.
    private void showStep(NewVersionModel.Step step) {
        showState();
        if (isVisible() && failure(step).isPresent()) {
            body.scrollTo(cards);
        }
    }

    private Stream<TextInputControl> inputs() {
        return Stream.of(version, sum, command, image, source, arguments, variables, name.input());
    }

    /// Stands beside the buttons, so that it takes no room from the warnings.
    private HBox ticketRow() {
        TextField input = SteadyCaret.in(new TextField());
        input.setId("version-ticket");
        input.setPromptText(Messages.text("version.ticket.prompt"));
        input.setAccessibleText(Messages.text("reload.confirm.note"));
        input.textProperty().bindBidirectional(model.ticketProperty());
        input.setOnAction(_ -> register.requestFocus());
        Label label = new Label(Messages.text("past.ticket"));
        label.getStyleClass().add("muted");
        label.setMinWidth(USE_PREF_SIZE);
        HBox row = new HBox(8, label, input);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static TextField field(String id) {
        TextField field = SteadyCaret.in(new TextField());
        field.setId(id);
        field.getStyleClass().add("code");
        return field;
    }

    private static TextArea area(String id) {
        TextArea area = new TextArea();
        area.setId(id);
        area.getStyleClass().add("code");
        area.setPrefRowCount(2);
        // A text area would type the tab. It leaves for Shift+Tab by itself.
        area.addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> {
                    if (TAB.match(key)) {
                        area.requestFocusTraversal(TraversalDirection.NEXT);
                        key.consume();
                    }
                });
        return area;
    }

    private void choose() {
        FileQuestion.ask(
                choose,
                new FileQuestion.Asked(Messages.text("version.choose"), "", List.of()),
                answer -> model.read(List.of(answer.file())));
    }

    private void drop(DragEvent e) {
        List<File> files = e.getDragboard().getFiles();
        model.read(files.stream().map(File::toPath).toList());
        e.setDropCompleted(!files.isEmpty());
        e.consume();
    }

    private void show(Optional<Subject> subject) {
        if (subject.isEmpty()) {
            taken = Optional.empty();
            takenOver = Optional.empty();
            // the values of variables can be secrets
            inputs().forEach(TextInputControl::clear);
            copied = null;
            options.open(false);
            shipped.show(List.of());
            cards.show(List.of());
            below.follow(List.of(), false);
            aboutVariables.show(List.of());
            close();
            return;
        }
        title.setText(Messages.text("version.title", subject.get().name()));
        place.setText(
                model.connection()
                        .flatMap(Connection::kubernetes)
                        .map(Tunnel.Kubernetes::label)
                        .orElse(""));
        Visibility.show(place, !place.getText().isEmpty());
        body.setVvalue(0);
        showState();
        open();
    }

    private void showInherited(NewVersionModel.Inherited now) {
        now.settings().ifPresent(this::takeOver);
        showState();
    }

    /// Fills in the first settings before those that the user has typed meanwhile. Later ones replace only what is unchanged.
    private void takeOver(InheritedSettings from) {
        Optional<InheritedSettings> before = takenOver;
        takenOver = Optional.of(from);
        String old = VersionForm.argumentsOf(from);
        String typed = arguments.getText();
        if (before.isEmpty()) {
            arguments.setText(old.isEmpty() || typed.isEmpty() ? old + typed : old + "\n" + typed);
        } else if (typed.equals(VersionForm.argumentsOf(before.get()))) {
            arguments.setText(old);
        }
        if (taken.isEmpty()
                && image.getText().equals(before.map(InheritedSettings::image).orElse(""))) {
            image.setText(from.image());
        }
        followVersion();
        options.open(options.isOpen() || !(old + image.getText()).isEmpty());
    }

    private Optional<InheritedSettings> inheritance() {
        return model.inheritedProperty().get().settings();
    }

    private void showRelease(ReleaseModel.State now) {
        if (now instanceof ReleaseModel.State.Taken(_, var program, var saving)) {
            if (!taken.equals(Optional.of(program))) {
                fill(Optional.of(program));
            }
            if (saving instanceof ReleaseModel.Saving.Done(var saved)) {
                proposed = "";
                command.setText(String.valueOf(saved.file().getFileName()));
            }
        } else if (!(now instanceof ReleaseModel.State.None)) {
            fill(Optional.empty());
        }
        showState();
        body.setVvalue(0);
    }

    /// Fills the fields from a program. A typed version stays, unless the program has its own.
    private void fill(Optional<Program> program) {
        String programVersion = program.map(Program::version).orElse("");
        boolean typed = !version.getText().equals(taken.map(Program::version).orElse(""));
        taken = program;
        if (!programVersion.isEmpty() || !typed) {
            version.setText(programVersion);
        }
        // The old image doesn't match a program's sum. The plan warns of dropping it.
        if (program.isPresent()
                && takenOver.filter(from -> from.image().equals(image.getText())).isPresent()) {
            image.clear();
        }
        sum.setText(program.map(Program::sha256).orElse(""));
        propose();
    }

    private void followVersion() {
        if (taken.isPresent() && command.getText().equals(proposed)) {
            propose();
        }
    }

    private void propose() {
        proposed =
                taken.flatMap(p ->
                                model.rules()
                                        .map(r -> r.fileName(p, version.getText(), inheritance())))
                        .orElse("");
        command.setText(proposed);
    }

    private void save(String as) {
        FileQuestion.ask(
                choose,
                new FileQuestion.Asked(Messages.text("version.save.title"), as, List.of()),
                answer -> model.release().save(answer.file(), answer.confirmed()));
    }

    private Optional<VersionForm> form() {
        return model.subjectProperty()
                .get()
                .map(s ->
                        new VersionForm(
                                s.type(),
                                s.name(),
                                version.getText(),
                                sum.getText(),
                                command.getText(),
                                arguments.getText(),
                                variables.getText(),
                                image(),
                                inheritance()));
    }

    /// A field that is hidden doesn't count.
    private String image() {
        TextField shown = model.way().declared() ? source : image;
        return model.takesImage() ? shown.getText() : "";
    }

    /// Runs the action of the primary button.
    private void submit(VersionForm form) {
        Optional<DeclaredVersion> declaration = model.declaration(form);
        if (declaration.isEmpty()) {
            model.register(form, name.input().getText());
        } else if (declaration.get().usable()) {
            model.goOn(form);
        } else {
            TextClipboard.copy(declaration.get().block().text() + "\n");
            copied = declaration.get().block();
            showState();
            body.scrollTo(cards);
        }
    }

    private void showState() {
        form().ifPresent(model::followBuild);
        form().ifPresent(model::await);
        form().ifPresent(this::showState);
    }

    private void showState(VersionForm form) {
        EntrySource way = model.way();
        showFields(way);
        Optional<ReloadPlan> plan = way.declared() ? Optional.empty() : model.plan(form);
        boolean keeps = keepsEntry(plan);
        String inheritance = keeps ? "" : form.inheritance();
        inherited.setText(
                model.inheritedProperty().get().awaited()
                        ? Messages.text("version.inherited.reading")
                        : inheritance);
        name.askFor(model.guarded(form));
        NewVersionModel.Step step = model.stepProperty().get();
        ReleaseModel.State release = model.release().stateProperty().get();
        reading.setText(
                release instanceof ReleaseModel.State.Reading(var files)
                        ? Messages.text(
                                "version.reading", String.valueOf(files.getFirst().getFileName()))
                        : "");
        shipped.show(
                model
                        .rules()
                        .flatMap(r ->
                                new ReleaseCard(model.release(), r, form, this::save).of(release))
                        .stream()
                        .toList());
        // In a low window, the card needs the room.
        Visibility.show(about, !shipped.isVisible() || way.declared() || model.simulated());
        List<Card> all = new ArrayList<>(mistakes(form, step));
        showVariables(form, plan);
        Card steps = new StepsCard(model.steps(form), !way.declared()).card();
        // A warning about a block comes before the block. A plan is about the last step.
        all.addAll(way.declared() ? showDeclaration(form) : List.of());
        all.addAll(steps.empty() || keeps ? List.of() : List.of(steps));
        all.addAll(way.declared() ? List.of() : showRegistration(form, plan));
        cards.show(all);
        below.follow(all, plan.filter(p -> !p.sendable()).isPresent());
    }

    private void showFields(EntrySource way) {
        boolean downloads = way == EntrySource.DECLARED_IMAGE;
        String registers = model.simulated() ? "version.about.simulated" : "version.about";
        about.setText(Messages.text(way.declared() ? "version.about.declared" : registers));
        boolean optional =
                model.rules()
                        .filter(r -> r.cluster().snapshot().traits().takesFullImages())
                        .isPresent();
        String inImage = optional ? "version.binary.optional" : "version.binary";
        String label = Messages.text(downloads ? inImage : "version.command");
        ((Label) file.getChildren().getFirst()).setText(label);
        command.setAccessibleText(label);
        boolean containers = model.takesImage() && !downloads;
        options.title(Messages.text(containers ? "version.more" : "version.more.program"), "");
        Visibility.show(container, containers);
        Visibility.show(download, downloads);
        Visibility.show(check, way.declared());
        // A declared version has no run, and so no report.
        Visibility.show(ticket, !way.declared());
    }

    private List<Card> showRegistration(VersionForm form, Optional<ReloadPlan> plan) {
        boolean sends = model.registering();
        boolean keeps = keepsEntry(plan);
        String action = sends ? "version.registering" : "version.register";
        register.setText(
                Messages.text(
                        keeps ? "version.declare.use" : action,
                        model.problem(form).isPresent() ? "" : form.listedVersion()));
        register.setDisable(sends || model.approval(form, name.input().getText()).isEmpty());
        return plan.filter(_ -> !keeps).map(p -> PlanCards.all(p, saidAbove(p))).orElse(List.of());
    }

    /// Says that nothing is sent, or which variables would be lost or may be mistyped. Offers to go on without the lost ones.
    private void showVariables(VersionForm form, Optional<ReloadPlan> plan) {
        List<Card> said = new ArrayList<>();
        if (keepsEntry(plan)) {
            said.add(unchanged(plan.orElseThrow()));
        }
        for (HistoryCheck dropped : plan.map(model::historyChecks).orElse(List.of())) {
            said.add(
                    Card.framed("version-dropped", Tone.DANGER, "")
                            .with(new TextLine(TextLine.Mark.BAD, dropped.text())));
        }
        Visibility.show(erase, !said.isEmpty() || erase.isSelected());
        form.variablesProblem()
                .or(form::variablesWarning)
                .ifPresent(why ->
                        said.add(
                                Card.section("version-variable-problem", "")
                                        .with(new TextLine(TextLine.Mark.WARNING, why))));
        aboutVariables.show(said);
        boolean overwrites = model.rules().filter(r -> r.overwrites(form)).isPresent();
        erase.setText(Messages.text(overwrites ? "version.erase" : "version.without"));
    }

    private static boolean keepsEntry(Optional<ReloadPlan> plan) {
        return plan.filter(p -> p.keepsEntry() && p.sendable()).isPresent();
    }

    private static Card unchanged(ReloadPlan plan) {
        boolean unread = plan.says(Check.Code.LAUNCH_UNREAD);
        return Card.framed("version-unchanged", unread ? Tone.ATTENTION : Tone.NEUTRAL, "")
                .with(
                        Stream.of(Check.Code.ALREADY_REGISTERED, Check.Code.LAUNCH_UNREAD)
                                .flatMap(code ->
                                        plan.checks().stream().filter(c -> c.code() == code))
                                .map(c -> TextLine.plain(c.text()))
                                .toArray(TextLine[]::new));
    }

    /// Returns the notes that the form and its steps say already.
    private static List<Check> saidAbove(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c ->
                        c.code() == Check.Code.VARIABLES_UNREAD
                                || c.code() == Check.Code.NEEDS_FILE)
                .toList();
    }

    private List<Card> showDeclaration(VersionForm form) {
        Optional<DeclaredVersion> now = model.declaration(form);
        boolean usable = now.filter(DeclaredVersion::usable).isPresent();
        boolean missing = now.filter(d -> d.state() == DeclaredVersion.State.MISSING).isPresent();
        String copy =
                missing && now.orElseThrow().block().equals(copied)
                        ? "version.declare.copied"
                        : "version.declare.copy";
        register.setText(
                Messages.text(usable ? "version.declare.use" : copy, form.listedVersion()));
        register.setDisable(!usable && !missing);
        List<Check> followers =
                model.rules().filter(_ -> missing).map(r -> r.followers(form)).orElse(List.of());
        Card latest =
                Card.framed("version-latest", Tone.ATTENTION, "")
                        .with(
                                followers.stream()
                                        .filter(Check::warns)
                                        .map(c -> new TextLine(TextLine.Mark.WARNING, c.text()))
                                        .toArray(TextLine[]::new));
        Card unread =
                Card.section("version-latest-unread", "")
                        .with(
                                followers.stream()
                                        .filter(c -> !c.warns())
                                        .map(c -> TextLine.muted(c.text()))
                                        .toArray(TextLine[]::new));
        return Stream.concat(
                        Stream.of(latest, unread).filter(card -> !card.empty()),
                        now.filter(_ -> !missing).map(NewVersionView::inCatalog).stream())
                .toList();
    }

    private static Card inCatalog(DeclaredVersion found) {
        Tone usable = found.state() == DeclaredVersion.State.DECLARED ? Tone.SUCCESS : Tone.NEUTRAL;
        return Card.framed("version-declared", found.usable() ? usable : Tone.DANGER, "")
                .with(TextLine.plain(found.sentences()));
    }

    /// Says what is wrong with the form, the last failure first. A form that nobody has filled in yet has no mistake.
    private List<Card> mistakes(VersionForm form, NewVersionModel.Step step) {
        List<Card> all = new ArrayList<>(failure(step).stream().toList());
        boolean begun = !(form.version() + form.sha256() + form.command()).isBlank();
        model.problem(form)
                .filter(why -> begun && !form.variablesProblem().equals(Optional.of(why)))
                .ifPresent(why ->
                        all.add(Card.section("version-problem", "").with(TextLine.muted(why))));
        return all;
    }

    /// Lays the last attempt out as its page does: what didn't happen, the server's words, and the cure.
    private static Optional<Card> failure(NewVersionModel.Step step) {
        return switch (step) {
            case NewVersionModel.Step.Failed(FailedChange change) ->
                    Optional.of(
                            Card.framed("version-trouble", Tone.DANGER, change.outcome())
                                    .with(
                                            new TextLine(
                                                    TextLine.Mark.QUOTE,
                                                    ErrorText.shortened(change.error())),
                                            // the steps below are numbered
                                            TextLine.plain(change.cure())));
            case NewVersionModel.Step.Editing(String trouble) when !trouble.isEmpty() ->
                    Optional.of(Card.framed("version-trouble", Tone.DANGER, trouble));
            case NewVersionModel.Step.Editing _, NewVersionModel.Step.Registering _ ->
                    Optional.empty();
        };
    }

    @Override
    public Node first() {
        return choose;
    }
}
