package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.UsageError;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Parses a YAML file of lines such as {@code key: value}. A parser names the line where it gives up, which is often
 * after the mistake; this class names the line of the mistake. Lines count from 0 here, and from 1 in messages.
 */
public final class YamlText {

    private static final Pattern ODD_SPACE = Pattern.compile(" *(- +)?[A-Za-z][\\w-]*:[\\h&&[^ \\t]].*");
    private static final Pattern NO_SPACE = Pattern.compile(" *(- +)?[A-Za-z][\\w-]*:\\S.*");
    private static final Pattern NO_COLON = Pattern.compile(" *[A-Za-z][^:#]*(#.*)?");
    private static final Pattern DASH_WITHOUT_SPACE = Pattern.compile(" *-[^-\\s].*");
    private static final Pattern TAB_INDENT = Pattern.compile(" *\\t\\s*[^\\s#].*");

    private final String file;
    private final String text;
    private final List<String> lines;

    private YamlText(String file, String text) {
        this.file = file;
        this.text = text;
        this.lines = text.lines().toList();
    }

    /** The document; empty if there are only comments. Invalid YAML causes a {@link UsageError} that names the file. */
    public static Optional<Node> parse(String file, String text) {
        return new YamlText(file, text).parse();
    }

    private Optional<Node> parse() {
        try {
            Optional<Node> root = new Compose(LoadSettings.builder().build()).composeString(text);
            // To YAML, "nodes:5" alone is a string.
            if (root.isPresent() && root.get() instanceof ScalarNode scalar) {
                int line = line(scalar.getStartMark()).orElse(0);
                Optional<UsageError> typo = typoIn(line);
                if (typo.isPresent()) {
                    throw typo.get();
                }
            }
            return root;
        } catch (MarkedYamlEngineException e) {
            throw explain(e);
        } catch (ReaderException e) {
            int end = Math.max(0, text.indexOf(e.getCodePoint()));
            int line = (int) (text.substring(0, end) + " ").lines().count() - 1;
            throw error(line, "delete the invisible character U+%04X".formatted(e.getCodePoint()));
        } catch (YamlEngineException e) {
            throw new UsageError(file + ": not YAML: " + e.getMessage());
        } catch (StackOverflowError e) {
            throw new UsageError(file + ": not YAML: its lists are nested too deeply");
        }
    }

    private UsageError explain(MarkedYamlEngineException e) {
        int problemLine = line(e.getProblemMark()).orElse(0);
        int contextLine = line(e.getContextMark()).orElse(problemLine);
        String context = String.valueOf(e.getContext());
        if (context.contains("quoted scalar") && e.getProblem().contains("found unexpected")) {
            return error(contextLine, "the quotation mark is not closed");
        }
        if (context.contains("flow sequence") || context.contains("flow mapping")) {
            return error(contextLine, "the bracket is not closed, or a comma is missing in it");
        }
        if (context.contains("single document")) {
            return error(problemLine, "delete this line: the file can only hold one document");
        }
        boolean keyWithoutColon = context.contains("simple key");
        int line = keyWithoutColon ? contextLine : problemLine;
        return typoUpTo(line).orElseGet(() -> error(line, advice(e, line)));
    }

    private String advice(MarkedYamlEngineException e, int line) {
        boolean misplaced =
                e.getProblem().contains("not allowed here") || e.getProblem().contains("<block end>");
        if (misplaced && line < lines.size() && lines.get(line).matches(".*: .*: .*")) {
            return "write one key in each line, and put a value with \": \" in quotation marks";
        }
        return e.getProblem() + (misplaced ? ": check the indentation" : "");
    }

    /** A line without a proper colon is parsed as a string, so the parser fails only on the next line. */
    private Optional<UsageError> typoUpTo(int line) {
        List<Integer> contentLinesAbove = IntStream.range(0, Math.min(line, lines.size()))
                .filter(one -> !lines.get(one).strip().matches("(#.*|---)?"))
                .boxed()
                .toList();
        if (contentLinesAbove.isEmpty()) {
            return typoIn(line);
        }
        int previous = contentLinesAbove.getLast();
        boolean sameLevel = line < lines.size() && indent(previous) == indent(line);
        return typoIn(contentLinesAbove.get(0))
                .or(() -> sameLevel ? typoIn(previous) : Optional.empty())
                .or(() -> typoIn(line));
    }

    private int indent(int line) {
        return lines.get(line).length() - lines.get(line).stripLeading().length();
    }

    private Optional<UsageError> typoIn(int line) {
        return Optional.ofNullable(line < lines.size() ? fixFor(lines.get(line)) : null)
                .map(fix -> error(line, fix));
    }

    private static String fixFor(String line) {
        if (TAB_INDENT.matcher(line).matches()) {
            return "indent with spaces, not with a tab";
        }
        if (ODD_SPACE.matcher(line).matches()) {
            return "put a space after the colon: what is there only looks like one, such as a no-break space";
        }
        if (NO_SPACE.matcher(line).matches()) {
            return "put a space after the colon";
        }
        if (DASH_WITHOUT_SPACE.matcher(line).matches()) {
            return "put a space after the dash";
        }
        return NO_COLON.matcher(line).matches() ? "put a colon and a space between the key and its value" : null;
    }

    private static Optional<Integer> line(Optional<Mark> mark) {
        return mark.map(Mark::getLine);
    }

    private UsageError error(int line, String what) {
        return new UsageError(file, line + 1, "not YAML: " + what);
    }
}
