package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.NotGraded;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code annotations.txt}: commands for GitHub Actions that mark compile errors and the first failure in the code. */
public final class Annotations {

    /** Compilers begin an error with its file and line. */
    private static final Pattern ERROR = Pattern.compile("(?m)^(\\S+\\.java):(\\d{1,9}): (.*)");

    /** GitHub's runner cuts a message at 4,096 characters. */
    private static final int MESSAGE_CHARS_MAX = 2_000;

    private final GradeReport report;
    private final List<String> sources;

    /** @param sources the paths of the learner's files, from the root of their repository */
    public Annotations(GradeReport report, List<String> sources) {
        this.report = report;
        this.sources = sources;
    }

    public String text() {
        if (report.verdict() == Verdict.GRADED) {
            return report.diagnosis()
                    .firstFailure()
                    .map(group -> annotationOf(group.first()))
                    .orElse("");
        }
        String title = NotGraded.title(report.verdict());
        String errors = ERROR.matcher(report.reason().orElse(""))
                .results()
                .map(error -> line(
                        title,
                        Optional.of(new Place(error.group(1), Integer.parseInt(error.group(2)))),
                        error.group(3)))
                .collect(Collectors.joining());
        return errors.isEmpty() ? line(title, Optional.empty(), NotGraded.withApology(report)) : errors;
    }

    private String annotationOf(CheckReport check) {
        Optional<Place> thrown =
                check.message().flatMap(message -> message.failure().place());
        Optional<Place> guess = report.diagnosis().suspects().lines().stream()
                .findFirst()
                .filter(any -> thrown.isEmpty() && report.lab().terms().allowsHint(Suspects.FROM_HINT));
        String reason = FailureText.word(check) + " " + FailureText.reason(check, MESSAGE_CHARS_MAX);
        return line(check.id(), thrown.or(() -> guess), reason + (guess.isPresent() ? "\nThis line is a guess." : ""));
    }

    private String line(String title, Optional<Place> place, String message) {
        String level = report.passed() ? "warning" : "error";
        return command(level, place.flatMap(this::inRepository), report.lab() + ": " + title, message);
    }

    private Optional<Place> inRepository(Place place) {
        List<String> files = sources.stream()
                .filter(path -> ("/" + path).endsWith("/" + place.file()))
                .toList();
        return files.size() == 1 ? Optional.of(new Place(files.get(0), place.line())) : Optional.empty();
    }

    /** One command for GitHub Actions, with its line end. The place's file is a path from the repository's root. */
    public static String command(String level, Optional<Place> place, String title, String message) {
        return "::" + level + " "
                + place.map(at -> "file=" + escapeProperty(at.file()) + ",line=" + at.line() + ",")
                        .orElse("")
                + "title=" + escapeProperty(title) + "::" + escape(message) + "\n";
    }

    private static String escape(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String escapeProperty(String text) {
        return escape(text).replace(":", "%3A").replace(",", "%2C");
    }
}
