package gossipkit.grading.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the failing runs of recent grades, a line per grade, so that {@code kit replay} needs no token. */
public record LastGrades(Path file) {

    private static final int GRADES_MAX = 30;
    private static final int FIELDS = 5;

    /**
     * One stored grade of a subject.
     *
     * @param subject an argument that names the subject from any folder
     * @param items the ids of the graded tasks; from {@link LastGrades#rememberTests}, those of the failed checks
     * @param mistakes the failing runs that did not stop at a TODO, in the order of the report
     * @param unwritten the runs that stopped at a TODO
     */
    record Grade(String subject, Lab lab, List<String> items, List<Token> mistakes, List<Token> unwritten) {

        Optional<Token> failure(String checkId) {
            return Stream.concat(mistakes.stream(), unwritten.stream())
                    .filter(token -> token.checkId().equals(checkId))
                    .findFirst();
        }

        boolean isOf(Subject other) {
            return isAt(other) && lab.equals(other.lab());
        }

        /** Whether this grade is of a subject with the same name or path, in any lab. */
        boolean isAt(Subject other) {
            return subject.equals(argumentFor(other));
        }
    }

    public static LastGrades of(KitFolder kit) {
        return new LastGrades(kit.cache().resolve("last-grades.tsv"));
    }

    /** Newest first. */
    List<Grade> all() {
        try {
            return Files.readAllLines(file).stream()
                    .flatMap(line -> parse(line).stream())
                    .toList();
        } catch (IOException noneYet) {
            return List.of();
        }
    }

    /** The run in which that check failed when its task was last graded. */
    Optional<Token> failure(Subject subject, String checkId) {
        return newestFailure(gradesOf(subject), checkId);
    }

    /** The {@link Grade#mistakes} from the last grade of each task, those of the newest grade first. */
    List<Token> mistakes(Subject subject) {
        List<Grade> grades = gradesOf(subject);
        return grades.stream()
                .flatMap(grade -> grade.mistakes().stream())
                .filter(run -> newestFailure(grades, run.checkId()).equals(Optional.of(run)))
                .toList();
    }

    private List<Grade> gradesOf(Subject subject) {
        return all().stream().filter(grade -> grade.isOf(subject)).toList();
    }

    private static Optional<Token> newestFailure(List<Grade> grades, String checkId) {
        return grades.stream()
                .filter(grade -> grade.items().contains(LabChoice.itemOf(checkId))
                        || grade.items().contains(checkId))
                .findFirst()
                .flatMap(grade -> grade.failure(checkId));
    }

    /**
     * Stores the failing runs of a report.
     *
     * @return the report with the check's name in place of each token, where the name now repeats the same run. A
     *     report on a path keeps its tokens, because the code's author reads it on another machine
     */
    GradeReport remember(Subject subject, GradeReport report) {
        Grade grade = gradeOf(subject, report);
        if (!store(grade) || !subject.isOfKit()) {
            return report;
        }
        return report.withEachCheck(check -> grade.failure(check.id()).isPresent() ? check.replayedByName() : check);
    }

    /** Stores the runs of checks that failed as JUnit tests, outside a grade. What is stored of other checks stays. */
    public void rememberTests(Subject subject, List<CheckReport> failed) {
        store(new Grade(
                argumentFor(subject),
                subject.lab(),
                failed.stream().map(CheckReport::id).toList(),
                tokensOf(failed.stream().filter(check -> !check.isUnwritten())),
                tokensOf(failed.stream().filter(CheckReport::isUnwritten))));
    }

    /** Puts the grade first, and drops older grades that it fully replaces. False if the file cannot be written. */
    private boolean store(Grade grade) {
        List<Grade> before = all();
        Stream<Grade> older = before.stream()
                .filter(old -> !old.subject().equals(grade.subject())
                        || !old.lab().equals(grade.lab())
                        || !grade.items().containsAll(old.items()));
        List<Grade> grades =
                Stream.concat(Stream.of(grade), older).limit(GRADES_MAX).toList();
        try {
            if (!grades.equals(before)) {
                OutputFolder.writeFile(
                        file, grades.stream().map(LastGrades::line).collect(Collectors.joining()));
            }
            return true;
        } catch (UsageError readOnlyKit) {
            return false;
        }
    }

    private static Grade gradeOf(Subject subject, GradeReport report) {
        Stream<CheckReport> ofBonus = report.bonusItems().stream().flatMap(item -> item.writtenFailures().stream());
        Stream<CheckReport> ofFurtherRuns =
                GuaranteeReport.of(report).stream().flatMap(guarantee -> guarantee.brokenFurtherRuns().stream());
        Stream<Item> ofGuarantees =
                Stream.of(Item.GUARANTEES).filter(any -> !report.guarantees().isEmpty());
        return new Grade(
                argumentFor(subject),
                report.lab(),
                Stream.concat(report.allItems().stream().map(ItemReport::item), ofGuarantees)
                        .map(Item::id)
                        .toList(),
                tokensOf(Stream.of(
                                report
                                        .diagnosis()
                                        .withUnmetGuarantees(FailureGroup.checksOf(
                                                report.diagnosis().currentGroups()))
                                        .stream(),
                                ofFurtherRuns,
                                ofBonus)
                        .flatMap(checks -> checks)),
                tokensOf(report.allFailures().stream().filter(CheckReport::isUnwritten)));
    }

    private static String argumentFor(Subject subject) {
        return switch (subject) {
            case Subject.Starter _ -> Subject.Starter.argumentFor(subject.lab());
            case Subject.Reference _ -> Subject.Reference.argumentFor(subject.lab());
            case Subject.Mutant _ -> subject.argument();
            case Subject.AtPath _ ->
                Path.of(subject.argument()).toAbsolutePath().normalize().toString();
        };
    }

    private static String line(Grade grade) {
        return String.join(
                        "\t",
                        URLEncoder.encode(grade.subject(), StandardCharsets.UTF_8),
                        grade.lab().id(),
                        spaceSeparated(grade.items()),
                        spaceSeparated(grade.mistakes()),
                        spaceSeparated(grade.unwritten()))
                + "\n";
    }

    private static String spaceSeparated(List<?> values) {
        return values.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Empty for a damaged line: the next grade replaces it. */
    private static Optional<Grade> parse(String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != FIELDS || !Labs.has(fields[1])) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Grade(
                    URLDecoder.decode(fields[0], StandardCharsets.UTF_8),
                    Labs.of(fields[1]),
                    List.of(fields[2].split(" ")),
                    tokens(List.of(fields[3].split(" "))),
                    tokens(List.of(fields[4].split(" ")))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static List<Token> tokensOf(Stream<CheckReport> checks) {
        return tokens(checks.flatMap(check -> check.replay().stream()).toList());
    }

    private static List<Token> tokens(List<String> texts) {
        List<Token> tokens = new ArrayList<>();
        for (String text : texts) {
            try {
                tokens.add(Token.parse(text));
            } catch (UsageError damaged) {
                // Without its token, replay searches for a failing run of the check.
            }
        }
        return tokens;
    }
}
