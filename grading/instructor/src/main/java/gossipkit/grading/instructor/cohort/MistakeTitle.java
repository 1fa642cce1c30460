package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import java.util.Optional;

/** Puts the key of a {@link SharedMistake} into words. */
final class MistakeTitle {

    private static final int FOUND_CHARS_MAX = 120;

    private MistakeTitle() {}

    /** @param example the smallest failure with that key; empty if nobody has one */
    static String of(Lab lab, String key, Optional<Example> example) {
        return lab.classicMistakes().stream()
                .filter(mistake -> mistake.toString().equals(key))
                .findFirst()
                .map(ClassicMistake::name)
                .map("Classic mistake: "::concat)
                .or(() -> lab.clause(key)
                        .map(Clause::sentence)
                        .or(() -> lab.rule(key).map(Rule::sentence))
                        .map(sentence -> "Breaks the rule " + quoted(sentence)))
                .orElseGet(() -> ofCheck(lab, key, example));
    }

    /** The key is the id of a check, which a wrong answer or an outcome may follow. */
    private static String ofCheck(Lab lab, String key, Optional<Example> example) {
        String check = example.map(Example::check).filter(key::startsWith).orElse(key.split(" ")[0]);
        String what = lab.statement(check)
                .map(Clause::sentence)
                .or(() -> lab.guarantee(check).map(Guarantee::sentence))
                .map(MistakeTitle::quoted)
                .orElseGet(() -> quoted(check.replaceFirst("\\.", ": ").replaceAll("[-_]", " ")));
        String found = key.equals(check) ? "" : example.map(Example::found).orElse("");
        return "Fails the check " + what + (found.isEmpty() ? "" : ". Found: " + Harmless.line(found, FOUND_CHARS_MAX));
    }

    private static String quoted(String sentence) {
        return '"' + sentence + '"';
    }
}
