package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.RemovedJunitApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;
import org.apache.commons.lang3.StringUtils;

/** The first compile error of a teacher's project, with advice that follows from javac's code for that error. */
public final class CompileFailure extends Exception {

    private static final long serialVersionUID = 1L;

    /** The end of javac's message names the package or class that lacks something. */
    private static final String OWNER = "(?s).*(^package|location: (variable \\S+ of type|\\S+)) ";

    private static final Pattern IN_JDK = Pattern.compile(OWNER + "java\\..*");
    private static final Pattern IN_JUNIT = Pattern.compile(OWNER + "org\\.junit\\.(jupiter|platform)\\..*");

    /** Options of javac, which a teacher cannot set. */
    private static final Pattern JAVAC_ADVICE = Pattern.compile("\\(use (--enable-preview|-source) .*");

    private enum Cause {
        PREVIEW,
        NEWER_RELEASE,
        NOT_IN_JDK,
        REMOVED_FROM_JUNIT,
        NOT_IN_JUNIT,
        LIBRARY,
        OTHER
    }

    private final Cause cause;
    private final String remedy;

    /** @param newer the first release that does not have this error */
    public CompileFailure(
            Diagnostic<? extends JavaFileObject> error, JavaRelease release, Optional<JavaRelease> newer) {
        super(placeOf(error) + ": does not compile: "
                + JAVAC_ADVICE
                        .matcher(error.getMessage(Locale.ENGLISH))
                        .replaceAll("")
                        .replaceAll("\\s+", " ")
                        .strip());
        cause = newer.isPresent() ? Cause.NEWER_RELEASE : causeOf(error);
        String java = "Java " + release.number();
        remedy = switch (cause) {
            case PREVIEW -> "That is a preview feature of Java, and the kit allows none. Write it without the preview.";
            case NEWER_RELEASE ->
                "That needs a newer Java than this lab's " + java + ". Set java: "
                        + newer.orElseThrow().number() + " in course.yaml.";
            case NOT_IN_JDK ->
                java + " does not have that. Correct the name, or replace it if it is of a newer Java than "
                        + JavaRelease.DEFAULT.number() + ", the newest that the kit compiles.";
            case REMOVED_FROM_JUNIT ->
                StringUtils.capitalize(RemovedJunitApi.causeOf(error).orElseThrow()) + ".";
            case NOT_IN_JUNIT ->
                "The kit's JUnit, which replaces yours, does not have that. Change it, or leave the file out with"
                        + " --exclude.";
            case LIBRARY -> "If that belongs to a library, name a jar of it for " + java + " with --library.";
            case OTHER -> "Correct it, or leave the file out with --exclude. It is compiled for " + java + ".";
        };
    }

    private static Cause causeOf(Diagnostic<? extends JavaFileObject> error) {
        String code = error.getCode().replace("compiler.err.", "");
        String message = error.getMessage(Locale.ENGLISH);
        boolean isMissing = code.matches("doesnt\\.exist|cant\\.resolve.*|import\\.static\\.not\\.found");
        if (code.contains("preview")) {
            return Cause.PREVIEW;
        } else if (RemovedJunitApi.causeOf(error).isPresent()) {
            return Cause.REMOVED_FROM_JUNIT;
        } else if (isMissing && IN_JDK.matcher(message).matches()) {
            return Cause.NOT_IN_JDK;
        } else if (isMissing && IN_JUNIT.matcher(message).matches()) {
            return Cause.NOT_IN_JUNIT;
        }
        boolean lacksLibrary = code.matches("doesnt\\.exist|cant\\.access|import\\.module\\.not\\.found")
                || isMissing && message.contains("location: package ");
        return lacksLibrary ? Cause.LIBRARY : Cause.OTHER;
    }

    public static String placeOf(Diagnostic<? extends JavaFileObject> error) {
        return error.getSource() == null
                ? "the exercise"
                : Path.of(error.getSource().toUri()) + ", line " + error.getLineNumber();
    }

    /** Whether the dependencies of a build file could remove the error. */
    public boolean mayLackLibrary() {
        return cause == Cause.LIBRARY || cause == Cause.OTHER;
    }

    /** @param notFetched why libraries are missing. That is said only if it may be the cause */
    public UsageError refusal(List<String> notFetched) {
        List<String> lines = new ArrayList<>(List.of(getMessage(), remedy));
        if (mayLackLibrary()) {
            lines.addAll(notFetched);
        }
        return new UsageError(String.join("\n", lines), this);
    }
}
