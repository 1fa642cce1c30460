package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.Lab;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises compile errors that come from using a newer Java than the lab's, even beside other errors. */
final class NewerJavaErrors {
    /** Matches the details of "cannot find symbol". Group 1 is the name, and group 2 is the type that lacks it. */
    private static final Pattern MISSING_SYMBOL = Pattern.compile(
            "symbol:\\s+\\w+ (?:<.*?>)?(\\w+).*(?:\\s+location: (?:variable \\S+ of type|\\w+) ([\\w.]+))?");

    /** String templates were withdrawn, so a later javac does not know that they were a preview. */
    private static final Pattern PREVIEW = Pattern.compile("a preview (feature|API).* SOURCE|SOURCE .*\\bSTR\\.\"");

    private static final List<Construct> NEWER_CONSTRUCTS = Resource.text(NewerJavaErrors.class, "newer-java.txt")
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(line -> line.split(" ; "))
            .map(row -> new Construct(Integer.parseInt(row[0]), row[1], Pattern.compile(row[2])))
            .toList();

    private record Construct(int release, String name, Pattern error) {}

    private NewerJavaErrors() {}

    /**
     * The cause of an error, such as {@code getFirst needs Java 21}; empty if it is not recognised.
     *
     * @param message as javac writes it in English
     * @param line the line of source with the error
     */
    static Optional<String> causeOf(String message, String line, Lab lab) {
        JavaRelease labRelease = lab.java();
        // javac takes one closing brace too many for a compact source file.
        if (message.matches("(?s)(implicitly declared classes|compact source).*")
                && !lab.project().outline().hasCompactMain()) {
            return Optional.of("this file has a method or field outside any class: check the braces");
        }
        Matcher missing = MISSING_SYMBOL.matcher(message);
        String shortMessage = missing.find() ? "missing " + missing.group(1) + " in " + missing.group(2) : message;
        // PREVIEW and the patterns in newer-java.txt match "<message> SOURCE <line of source>".
        String error = (shortMessage + " SOURCE " + line).replaceAll("\\s+", " ");
        for (Construct known : NEWER_CONSTRUCTS) {
            Matcher found = known.error().matcher(error);
            if (known.release() > labRelease.number() && found.find()) {
                String name = known.name().equals("$1") ? found.group(1) : known.name();
                return Optional.of(
                        name + " needs Java " + known.release() + ", but the kit compiles Java " + labRelease.number());
            }
        }
        return PREVIEW.matcher(error).find()
                ? Optional.of("this line uses a preview feature of Java, and the kit allows none")
                : Optional.empty();
    }
}
