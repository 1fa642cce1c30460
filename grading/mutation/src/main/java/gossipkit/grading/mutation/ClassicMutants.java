package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches mutants with the classic mistakes of their lab, so that the mutation report can show an example of each. */
public final class ClassicMutants {

    private ClassicMutants() {}

    /** The mutants marked as classic mistakes ({@code origin: sheet}). If none is, one fitting mutant per mistake. */
    public static List<MutantResult> among(List<MutantResult> results, Lab lab) {
        List<MutantResult> ofSheet = results.stream()
                .filter(result -> result.mutant().origin().equals("sheet"))
                .toList();
        if (!ofSheet.isEmpty()) {
            return ofSheet;
        }
        return lab.classicMistakes().stream()
                .flatMap(mistake -> results.stream()
                        .filter(result -> breaksRuleOf(mistake, result.mutant()) && failsCheckOf(mistake, result))
                        .limit(1))
                .distinct()
                .toList();
    }

    /** Of the classic mistakes whose checks the mutant fails, the one that best matches its rule and its task. */
    static Optional<ClassicMistake> mistakeOf(MutantResult result) {
        KnownMutant mutant = result.mutant();
        return mutant.lab().allClassicMistakes().stream()
                .filter(mistake -> failsCheckOf(mistake, result))
                .filter(mistake -> sharesTask(mistake, mutant) || breaksRuleOf(mistake, mutant))
                .max(Comparator.comparing((ClassicMistake mistake) -> breaksRuleOf(mistake, mutant))
                        .thenComparing(mistake -> sharesTask(mistake, mutant)));
    }

    /** The killer to show: a check of the mutant's classic mistake, else of its declared task, else any killer. */
    public static Optional<String> killerOf(MutantResult result) {
        List<String> ofMistake = mistakeOf(result).map(ClassicMistake::checks).orElse(List.of());
        List<String> ofTask = result.killedBy().stream()
                .filter(check -> isInDeclaredTask(check, result.mutant()))
                .toList();
        return Stream.of(ofMistake, ofTask, result.killedBy())
                .flatMap(List::stream)
                .filter(result.killedBy()::contains)
                .findFirst();
    }

    private static boolean failsCheckOf(ClassicMistake mistake, MutantResult result) {
        return !Collections.disjoint(mistake.checks(), result.killedBy());
    }

    private static boolean breaksRuleOf(ClassicMistake mistake, KnownMutant mutant) {
        return mistake.rule().id().equals(mutant.rule());
    }

    private static boolean sharesTask(ClassicMistake mistake, KnownMutant mutant) {
        return mistake.checks().stream().anyMatch(check -> isInDeclaredTask(check, mutant));
    }

    private static boolean isInDeclaredTask(String check, KnownMutant mutant) {
        return check.startsWith(mutant.declared() + ".");
    }
}
