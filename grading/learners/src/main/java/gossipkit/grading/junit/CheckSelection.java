package gossipkit.grading.junit;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.ConfigurationParameters;

/** What {@link ChecksEngine} runs in a Maven build of the kit. {@code byName} is true under {@code -Dtest}. */
record CheckSelection(Subject subject, CheckCatalogue catalogue, boolean byName) {

    /** The property in which a profile of the root pom names the code, as a SUBJECT of the kit's commands. */
    static final String SUBJECT = "checks.subject";

    /** @throws UsageError if there is no such lab or mutant, or if the mutant belongs to another lab */
    static CheckSelection of(ConfigurationParameters properties, Subjects subjects) {
        Subject named = subjects.parse(properties.get(SUBJECT).orElseThrow());
        Lab lab = properties.get("lab").map(Labs::of).orElse(named.lab());
        Subject subject = subjects.inLab(named, lab);
        if (!subject.lab().equals(lab)) {
            throw new UsageError(
                    subject.argument() + " belongs to the lab " + subject.lab() + ": leave out -Dlab=" + lab);
        }
        return new CheckSelection(
                subject,
                CheckCatalogue.of(lab),
                properties.get(ItemTests.CHOSEN_TESTS).isPresent());
    }

    /** The checks of each class, in the order of the tasks. A class with several tasks runs with its last one. */
    List<List<CheckInfo>> byClass() {
        List<CheckInfo> checks = Stream.concat(catalogue.checks().stream(), catalogue.guarantees().stream())
                .filter(check -> subject.lab().decidesPass(check.id()))
                .filter(check -> !check.item().bonus() || includesBonus())
                .toList();
        return checks.stream().collect(Collectors.groupingBy(CheckInfo::type)).values().stream()
                .sorted(Comparator.comparing(ofClass -> checks.indexOf(ofClass.getLast())))
                .toList();
    }

    /** Bonus checks run only for a bonus mutant or under {@code -Dtest}, so an unsolved bonus does not fail the build. */
    private boolean includesBonus() {
        return subject instanceof Subject.Mutant mutant ? mutant.mutant().bonus() : byName;
    }

    String describe() {
        return "the checks of " + subject.lab() + " on " + describeCode();
    }

    private String describeCode() {
        return switch (subject) {
            case Subject.Starter starter ->
                "your code in " + starter.kit().root().relativize(starter.folder());
            case Subject.Mutant mutant -> "the mutant " + mutant.mutant().id();
            case Subject.Reference _ -> "the reference solution";
            case Subject.AtPath _ -> "the code in " + subject.argument();
        };
    }
}
