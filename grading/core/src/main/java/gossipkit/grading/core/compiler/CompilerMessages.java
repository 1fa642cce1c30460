package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.lab.Lab;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticListener;
import javax.tools.JavaFileObject;

/** The errors that javac reports, written for the author of the source. */
public final class CompilerMessages implements DiagnosticListener<JavaFileObject> {

    private static final int ERRORS_SHOWN = 10;
    private static final int LINE_MAX = 110;
    private static final String INDENT = "    ";

    /** Packages that a learner need not be told. */
    private static final Pattern FAMILIAR =
            Pattern.compile("\\b(java\\.lang|java\\.util(\\.function)?|gossipkit(\\.\\w+)?\\.swim)\\.(?=[A-Z])");

    private static final Pattern NO_PACKAGE = Pattern.compile("^package ([a-z][\\w.]*) does not exist");

    /** Options of javac, which a learner cannot set. */
    private static final Pattern ADVICE = Pattern.compile("\\(use (--enable-preview|-source) .*");

    private static final int CAUSES_SHOWN = 3;

    private final String available;
    private final Lab lab;
    private final List<SourceError> errors = new ArrayList<>();
    private final List<Located> located = new ArrayList<>();

    /** The place of the first error with each cause. */
    private final Map<String, SourceError> causes = new LinkedHashMap<>();

    /** @param available what sources can import, in words */
    public CompilerMessages(String available, Lab lab) {
        this.available = available;
        this.lab = lab;
    }

    @Override
    public void report(Diagnostic<? extends JavaFileObject> diagnostic) {
        if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
            errors.add(at(diagnostic, sentence(diagnostic) + excerpt(diagnostic)));
            String message = diagnostic.getMessage(Locale.ENGLISH);
            Optional<String> known = NewerJavaErrors.causeOf(message, lineOf(diagnostic), lab)
                    .or(() -> RemovedJunitApi.causeOf(diagnostic));
            if (diagnostic.getSource() instanceof SourceText source) {
                String text = known.orElse(sentence(diagnostic));
                located.add(new Located(
                        source, (int) diagnostic.getPosition(), (int) diagnostic.getLineNumber(), text, message));
            }
            known.or(() -> missingPackage(message))
                    .ifPresent(cause -> causes.putIfAbsent(cause, at(diagnostic, cause)));
        }
    }

    /** Forgets these errors, and takes those of another attempt. */
    void replaceWith(CompilerMessages other) {
        errors.clear();
        errors.addAll(other.errors);
        located.clear();
        located.addAll(other.located);
        causes.clear();
        causes.putAll(other.causes);
    }

    /** The same sources compile for that release. This replaces the causes that were only recognised. */
    void blame(JavaRelease newer) {
        causes.clear();
        addCause("the submission needs a newer Java: it compiles for Java " + newer.number()
                + ", but the kit compiles Java " + lab.java().number());
    }

    private Optional<String> missingPackage(String message) {
        Matcher missing = NO_PACKAGE.matcher(message);
        if (!missing.find() || missing.group(1).startsWith("java.")) {
            return Optional.empty();
        }
        String name = missing.group(1);
        return Optional.of(
                name.startsWith("gossipkit.exercise.")
                        ? "no file of the package " + name + " was found: hand in your helper classes too"
                        : name + " is not available, only " + available + " are: delete this import, and what uses it");
    }

    private static String lineOf(Diagnostic<? extends JavaFileObject> diagnostic) {
        if (!(diagnostic.getSource() instanceof SourceText source) || diagnostic.getLineNumber() < 1) {
            return "";
        }
        return source.getCharContent(true)
                .lines()
                .skip(diagnostic.getLineNumber() - 1)
                .findFirst()
                .map(line -> line.substring(0, Math.min(line.length(), 10 * LINE_MAX)))
                .orElse("");
    }

    /**
     * An error in a source, at that character and line.
     *
     * @param text the error on one line
     * @param message the error as javac words it
     */
    public record Located(SourceText source, int position, int line, String text, String message) {

        private static final Pattern UNKNOWN_NAME = Pattern.compile(
                "(?:cannot find symbol\\s+symbol:\\s+\\w+ |package (?=\\S+ does not exist))([^\\s(.]+)");

        /** The name that javac cannot resolve, if that is the error. */
        public Optional<String> unknownName() {
            return Optional.of(UNKNOWN_NAME.matcher(message))
                    .filter(Matcher::lookingAt)
                    .map(found -> found.group(1));
        }
    }

    /** Adds a sentence that stands before the errors. */
    public void addCause(String cause) {
        causes.putIfAbsent(cause, SourceError.of(cause));
    }

    public List<Located> located() {
        return located;
    }

    boolean isEmpty() {
        return errors.isEmpty();
    }

    /** The causes that are known; then the first errors, each with its file, line and source, and how many more there are. */
    List<SourceError> shown() {
        return Stream.concat(
                        causes.values().stream().limit(CAUSES_SHOWN), SourceError.first(ERRORS_SHOWN, errors).stream())
                .toList();
    }

    private static SourceError at(Diagnostic<? extends JavaFileObject> diagnostic, String text) {
        return diagnostic.getSource() instanceof SourceText source
                ? new SourceError(source.fileName(), (int) diagnostic.getLineNumber(), text)
                : SourceError.of(text);
    }

    /** On one line, and without the class that the error is in: file and line say that. */
    private static String sentence(Diagnostic<?> diagnostic) {
        List<String> lines = diagnostic
                .getMessage(Locale.ENGLISH)
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty() && !line.startsWith("location: "))
                .filter(ADVICE.asMatchPredicate().negate())
                .toList();
        String sentence = String.join("; ", lines).replace("; symbol: ", ": ").replace(";; ", "; ");
        return FAMILIAR.matcher(sentence).replaceAll("");
    }

    /** The line of source and a caret below the error, where the line fits. */
    private static String excerpt(Diagnostic<? extends JavaFileObject> diagnostic) {
        if (!(diagnostic.getSource() instanceof SourceText source) || diagnostic.getPosition() < 0) {
            return "";
        }
        String text = source.getCharContent(true);
        int position = (int) Math.min(diagnostic.getPosition(), text.length());
        int start = text.lastIndexOf('\n', position - 1) + 1;
        int end = text.indexOf('\n', position);
        String line = text.substring(start, end < 0 ? text.length() : end).stripTrailing();
        String code = line.stripLeading();
        int caret = Math.max(0, position - start - (line.length() - code.length()));
        boolean fits = !code.isEmpty() && code.length() <= LINE_MAX;
        return fits ? "\n" + INDENT + code.replace('\t', ' ') + "\n" + INDENT + " ".repeat(caret) + "^" : "";
    }
}
