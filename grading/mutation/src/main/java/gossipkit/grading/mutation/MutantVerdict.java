package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.report.text.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether a learner who handed in a mutant would pass, with the first seed, and which killing check to show.
 *
 * @param reason why the mutant does not pass; empty if it passes
 * @param killer empty if no check fails with every seed
 */
public record MutantVerdict(Optional<String> reason, Optional<Killer> killer) {

    static final MutantVerdict NOT_COMPILED = new MutantVerdict(Optional.of("it does not compile"), Optional.empty());

    /** The killing check that the report shows. {@code method} is its Java class and method. */
    public record Killer(String method, CheckReport check) {}

    /** @param grade a full grade, or a grade of only the checks that show a classic mistake */
    static MutantVerdict of(GradeReport grade, Optional<CheckInfo> killer) {
        return new MutantVerdict(
                reason(grade),
                killer.flatMap(check -> grade.allFailures().stream()
                        .filter(failure -> failure.id().equals(check.id()))
                        .findFirst()
                        .map(failure -> new Killer(method(check), failure))));
    }

    static Optional<String> reason(GradeReport grade) {
        List<String> letters =
                grade.classicMistakes().stream().map(ClassicMistake::letter).toList();
        if (letters.isEmpty()) {
            return Result.reason(grade);
        }
        return Optional.of(
                (letters.size() == 1 ? "classic mistake " : "classic mistakes ") + String.join(", ", letters));
    }

    private static String method(CheckInfo check) {
        String outer = check.type().getName().replaceFirst(".*\\.", "").replace('$', '.');
        String nested =
                check.nested().stream().map(type -> "." + type.getSimpleName()).collect(Collectors.joining());
        return outer + nested + "." + check.method().getName();
    }

    /** Returns "passed" or "not passed". A killed mutant may still pass. */
    public String word() {
        return reason.isEmpty() ? "passed" : "not passed";
    }

    public String text() {
        return word() + reason.map(": "::concat).orElse("");
    }
}
