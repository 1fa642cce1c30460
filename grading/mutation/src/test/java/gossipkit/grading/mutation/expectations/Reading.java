package gossipkit.grading.mutation.expectations;

import java.util.Collection;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One form in which a sentence after "expected" begins, and what it claims of the reference. */
record Reading(Pattern form, BiPredicate<MatchResult, ReferenceTwin> claim) {

    static Reading of(String form, BiPredicate<MatchResult, ReferenceTwin> claim) {
        return new Reading(Pattern.compile(form), claim);
    }

    /** A form whose last group is the text of a value. */
    static Reading ofValue(String form, BiFunction<MatchResult, ReferenceTwin, Object> value) {
        return of(form, (said, twin) -> said.group(said.groupCount()).equals(String.valueOf(value.apply(said, twin))));
    }

    static String sorted(Collection<?> values) {
        return values.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
    }

    /** Empty if the sentence has another form. */
    Optional<Boolean> isTrue(String sentence, ReferenceTwin twin) {
        Matcher said = form.matcher(sentence);
        return said.lookingAt()
                ? Optional.of(twin.atEndsOfRuns().anyMatch(end -> claim.test(said, end)))
                : Optional.empty();
    }
}
