package gossipkit.grading.core.compiler;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/** Recognises compile errors that come from a part of JUnit 5 that JUnit 6 has removed. Each remedy works with both. */
public final class RemovedJunitApi {

    /** Enough to reach from {@code @Override} to the end of a method's parameters. */
    private static final int CODE_CHARS_MAX = 300;

    private static final String COMMONS = "org.junit.platform.commons.";

    private static final List<Removal> REMOVALS = List.of(
            member("org.junit.jupiter.api.MethodOrderer", "Alphanumeric", "use MethodOrderer.MethodName"),
            member("org.junit.jupiter.params.provider.CsvFileSource", "lineSeparator", "delete it"),
            member(COMMONS + "support.ReflectionSupport", "loadClass", "use tryToLoadClass"),
            member(COMMONS + "util.ReflectionUtils", "loadClass", "use tryToLoadClass"),
            member(COMMONS + "util.ReflectionUtils", "readFieldValue", "use tryToReadFieldValue"),
            member(COMMONS + "util.CollectionUtils", "toSet", "use Set.of"),
            member(COMMONS + "util.CollectionUtils", "toUnmodifiableList", "use Collectors.toUnmodifiableList"),
            member(COMMONS + "util", "BlacklistedExceptions", "use UnrecoverableExceptions"),
            member(COMMONS + "util", "PreconditionViolationException", "import it from org.junit.platform.commons"),
            inPackage("org.junit.jupiter.params.shadow.com.univocity", "delete the import, and what uses it"),
            inPackage("org.junit.platform.runner", "delete the import, and @RunWith(JUnitPlatform.class)"),
            new Removal(
                    "interceptDynamicTest with two parameters",
                    "add a DynamicTestInvocationContext as the second",
                    Pattern.compile(
                            "does not override.* CODE @Override [^(;{]* interceptDynamicTest ?\\([^,)]+,[^,)]+\\)")));

    /** @param error matches javac's message, the word {@code CODE}, and the source from the error on */
    private record Removal(String name, String remedy, Pattern error) {}

    private RemovedJunitApi() {}

    /** For a static import, javac's message does not name the owner, so the import must. */
    private static Removal member(String owner, String name, String remedy) {
        return new Removal(
                owner.replaceFirst(".*\\.(?=[A-Z])", "") + "." + name,
                remedy,
                Pattern.compile("symbol: \\w+ (<\\S+>)?%1$s\\b.*(location: \\S+ %2$s CODE|CODE import static %2$s\\.)"
                        .formatted(name, Pattern.quote(owner))));
    }

    private static Removal inPackage(String name, String remedy) {
        return new Removal(name, remedy, Pattern.compile("^package " + Pattern.quote(name) + "\\b\\S* does not exist"));
    }

    /** What is removed and what to do, without a full stop; empty if the error has another cause. */
    public static Optional<String> causeOf(Diagnostic<? extends JavaFileObject> error) {
        String text = (error.getMessage(Locale.ENGLISH) + " CODE " + codeAt(error)).replaceAll("\\s+", " ");
        return REMOVALS.stream()
                .filter(removal -> removal.error().matcher(text).find())
                .map(removal -> "the kit runs JUnit 6, which has removed " + removal.name() + ": " + removal.remedy())
                .findFirst();
    }

    private static CharSequence codeAt(Diagnostic<? extends JavaFileObject> error) {
        if (error.getSource() == null || error.getPosition() == Diagnostic.NOPOS) {
            return "";
        }
        try {
            CharSequence code = error.getSource().getCharContent(true);
            int start = (int) Math.min(error.getPosition(), code.length());
            return code.subSequence(start, Math.min(start + CODE_CHARS_MAX, code.length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
