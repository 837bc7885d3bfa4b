import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Renders the user's pages of `src/docs` as HTML with their images: `Manual.java FOLDER`. Run it in the project's top folder. The
/// README's table names the pages and their order.
final class Manual {
    private static final Path PAGES = Path.of("src/docs");
    private static final Pattern LISTED = Pattern.compile("\\| \\[([^]]+)]\\(src/docs/([\\w-]+)\\.md\\)");
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    private final Path folder;
    private final Map<String, String> titles = new LinkedHashMap<>();

    private Manual(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] args) throws IOException {
        new Manual(Path.of(args[0])).write();
    }

    private void write() throws IOException {
        Files.createDirectories(folder);
        try (Stream<Path> old = Files.list(folder)) {
            for (Path file : old.toList()) {
                Files.delete(file);
            }
        }
        for (MatchResult page : LISTED.matcher(Files.readString(Path.of("README.md"))).results().toList()) {
            titles.put(page.group(2), page.group(1));
        }
        for (String name : titles.keySet()) {
            Files.writeString(folder.resolve(name + ".html"), page(name));
        }
    }

    private String page(String name) throws IOException {
        Node text = Parser.builder().extensions(EXTENSIONS).build().parse(Files.readString(PAGES.resolve(name + ".md")));
        List<Path> pictures = new ArrayList<>();
        text.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                link.setDestination(link.getDestination().replaceFirst("^([\\w-]+)\\.md(?=#|$)", "$1.html"));
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                Path picture = PAGES.resolve(image.getDestination()).normalize();
                pictures.add(picture);
                image.setDestination(picture.getFileName().toString());
                visitChildren(image);
            }
        });
        for (Path picture : pictures) {
            Files.copy(picture, folder.resolve(picture.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        StringBuilder others = new StringBuilder();
        titles.forEach((other, title) ->
                others.append("<a href=\"%s.html\"%s>%s</a>\n"
                        .formatted(other, other.equals(name) ? " aria-current=\"page\"" : "", title)));
        HtmlRenderer html =
                HtmlRenderer.builder()
                        .extensions(EXTENSIONS)
                        .attributeProviderFactory(_ -> (node, _, attributes) -> {
                            if (node instanceof Heading) {
                                attributes.put("id", anchor(node));
                            }
                            // browsers break --version after its dashes
                            if (node instanceof Code code && code.getLiteral().matches("\\S{1,30}")) {
                                attributes.put("class", "word");
                            }
                        })
                        .build();
        return FRAME.formatted(titles.get(name), others, html.render(text));
    }

    /// Returns GitHub's anchor of a heading, so that the same links work there.
    private static String anchor(Node heading) {
        StringBuilder words = new StringBuilder();
        heading.accept(new AbstractVisitor() {
            @Override
            public void visit(Text text) {
                words.append(text.getLiteral());
            }

            @Override
            public void visit(Code code) {
                words.append(code.getLiteral());
            }
        });
        return words.toString().toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static final String FRAME =
            """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>%s · Reseat</title>
            <style>
            :root { color-scheme: light dark; --line: light-dark(#d5d9e0, #3a4150); --soft: light-dark(#f3f5f8, #1f242e) }
            body { margin: 0 auto; max-width: 72rem; padding: 1.5rem; display: flex; gap: 2.5rem; font: 1rem/1.55 system-ui, sans-serif }
            nav { flex: 0 0 11rem; position: sticky; top: 1.5rem; align-self: flex-start }
            nav a { display: block; padding: .2rem .6rem; border-radius: .3rem; text-decoration: none }
            nav a[aria-current] { background: var(--soft); font-weight: 600 }
            main { flex: 1; min-width: 0 }
            h1 { margin-top: 0 } h2 { margin-top: 2.2rem }
            img { max-width: 100%%; border: 1px solid var(--line); border-radius: .4rem }
            table { border-collapse: collapse; display: block; overflow-x: auto }
            th, td { border: 1px solid var(--line); padding: .35rem .7rem; text-align: left; vertical-align: top }
            code { background: var(--soft); padding: .1rem .25rem; border-radius: .2rem; font-size: .9em; overflow-wrap: anywhere }
            td .word { white-space: nowrap }
            pre { background: var(--soft); padding: .8rem 1rem; border-radius: .4rem; overflow-x: auto } pre code { padding: 0 }
            @media (max-width: 52rem) { body { display: block } nav { position: static; margin-bottom: 1.5rem } nav a { display: inline-block } }
            @media print { nav { display: none } }
            </style>
            </head>
            <body>
            <nav aria-label="Pages">
            %s</nav>
            <main>
            %s</main>
            </body>
            </html>
            """;
}
