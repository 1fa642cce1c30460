package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values that a lab's tests pass in one argument position, and their common traits, such as range and alphabet. The
 * fuzzer for suggested tests draws on these values, and asks how unusual a new value is.
 */
final class ArgumentDomain {

    /** With fewer examples, an equal length is probably chance. */
    private static final int EXAMPLES_FOR_SHAPE = 5;

    /** Tests that use no more letters than this in long strings have an alphabet of their own, such as ACGT. */
    private static final int OWN_ALPHABET_MAX = 7;

    private static final int SIZE_MARGIN = 64;
    private static final BigDecimal MAGNITUDE_MIN = BigDecimal.valueOf(30);
    private static final BigDecimal CONSTANT_MAX = BigDecimal.valueOf(1_000_000);

    private final List<Term> examples;
    private final List<BigDecimal> numbers;
    private final List<BigDecimal> landmarks;
    private final BigDecimal magnitudeMax;
    private final List<String> tokens;
    private final List<String> alphabet;
    private final IntSummaryStatistics sizes;
    private final IntSummaryStatistics separators;
    private final boolean isGrid; // some text has three or more lines, and no text has lines of unequal length
    private final Set<String> vocabulary = new HashSet<>(); // empty unless most words occur in the reference
    private final Set<String> characterClassPairs = new HashSet<>();
    private final Set<InputNovelty> noveltiesInExamples = EnumSet.noneOf(InputNovelty.class);
    private final Map<Term, Set<InputNovelty>> cache = new HashMap<>();

    ArgumentDomain(Collection<Term> values, ReferenceConstants constants) {
        examples = List.copyOf(values);
        numbers = examples.stream()
                .flatMap(one -> ReferenceConstants.numberOf(one).stream())
                .sorted()
                .toList();
        BigDecimal constantLimit =
                numbers.stream().map(one -> one.abs().scaleByPowerOfTen(2)).reduce(CONSTANT_MAX, BigDecimal::max);
        landmarks = Stream.concat(
                        numbers.stream(),
                        constants.numbers().stream().filter(one -> one.abs().compareTo(constantLimit) <= 0))
                .toList();
        magnitudeMax = landmarks.stream()
                .map(BigDecimal::abs)
                .reduce(MAGNITUDE_MIN, BigDecimal::max)
                .multiply(BigDecimal.TEN);
        List<String> texts =
                examples.stream().filter(ArgumentDomain::isText).map(Term::text).toList();
        tokens = Stream.concat(texts.stream(), constants.strings().stream())
                .flatMap(text -> StringTokens.tokens(text).stream())
                .distinct()
                .toList();
        alphabet = alphabetOf(String.join("", texts));
        sizes = examples.stream()
                .filter(one -> isText(one) || one.isContainer())
                .mapToInt(ArgumentDomain::size)
                .summaryStatistics();
        separators = texts.stream().mapToInt(ArgumentDomain::separatorsIn).summaryStatistics();
        isGrid = texts.stream().anyMatch(text -> text.lines().count() > 2)
                && texts.stream().noneMatch(ArgumentDomain::isRagged);
        texts.forEach(text -> characterClassPairs.addAll(pairsOf(text)));
        examples.stream().filter(Term::isContainer).forEach(one -> noveltiesInExamples.addAll(noveltyOfElements(one)));

        Set<String> keywords = constants.strings().stream()
                .flatMap(StringTokens::lowerCaseWords)
                .collect(Collectors.toSet());
        List<String> words =
                texts.stream().flatMap(StringTokens::lowerCaseWords).toList();
        if (words.stream().filter(keywords::contains).count() * 2 > words.size()) {
            vocabulary.addAll(keywords);
            vocabulary.addAll(words);
        }
    }

    /** The characters of the text, completed to all digits or letters unless the text avoids most of them. */
    private static List<String> alphabetOf(String text) {
        SortedSet<String> alphabet = new TreeSet<>(StringTokens.characters(text));
        for (String range : List.of("az", "AZ", "09")) {
            List<String> all = IntStream.rangeClosed(range.charAt(0), range.charAt(1))
                    .mapToObj(Character::toString)
                    .toList();
            long uses =
                    StringTokens.characters(text).stream().filter(all::contains).count();
            long distinct = all.stream().filter(alphabet::contains).count();
            if (distinct > OWN_ALPHABET_MAX || uses < distinct * 3) {
                alphabet.addAll(all);
            }
        }
        return List.copyOf(alphabet);
    }

    /** The pairs of adjacent characters, with start and end marks. All letters count as one, as do all digits. */
    private static List<String> pairsOf(String text) {
        String shape = "\0" + StringTokens.shape(text).replace('A', 'a') + "\0";
        return IntStream.range(1, shape.length())
                .mapToObj(end -> shape.substring(end - 1, end + 1))
                .toList();
    }

    private static int separatorsIn(String text) {
        return (int)
                text.chars().filter(next -> !Character.isLetterOrDigit(next)).count();
    }

    private static boolean isRagged(String text) {
        return text.lines().map(String::length).distinct().count() > 1;
    }

    private static boolean isConstant(IntSummaryStatistics counts) {
        return counts.getCount() >= EXAMPLES_FOR_SHAPE && counts.getMin() == counts.getMax();
    }

    static boolean isText(Term value) {
        return value.isLiteralOf(String.class) || value.isLiteralOf(Character.class);
    }

    private static int size(Term value) {
        return isText(value) ? value.text().length() : value.parts().size();
    }

    List<Term> examples() {
        return examples;
    }

    /** The numbers that occur in the tests or in the reference. New numbers are derived from them. */
    List<BigDecimal> landmarks() {
        return landmarks;
    }

    List<String> tokens() {
        return tokens;
    }

    List<String> alphabet() {
        return alphabet;
    }

    /** How the value differs from all examples. Elements of a container are judged by their own domains. */
    Set<InputNovelty> noveltyOf(Term value) {
        return value.kind() == Kind.LITERAL
                ? cache.computeIfAbsent(value, this::computeNovelty)
                : computeNovelty(value);
    }

    private Set<InputNovelty> computeNovelty(Term value) {
        Set<InputNovelty> found = EnumSet.noneOf(InputNovelty.class);
        ReferenceConstants.numberOf(value)
                .filter(any -> !numbers.isEmpty())
                .flatMap(this::noveltyOfNumber)
                .ifPresent(found::add);
        if (value.kind() == Kind.NULL && !examples.contains(value)) {
            found.add(InputNovelty.NULL);
        } else if (sizes.getCount() > 0 && (isText(value) || value.isContainer())) {
            found.addAll(isText(value) ? noveltyOfText(value.text()) : noveltyOfElements(value));
            found.removeAll(noveltiesInExamples);
            if (isConstant(sizes) ? size(value) != sizes.getMax() : size(value) > sizes.getMax() + SIZE_MARGIN) {
                found.add(InputNovelty.MALFORMED);
            } else if (size(value) == 0 && sizes.getMin() > 0) {
                found.add(InputNovelty.EMPTY);
            }
        }
        return found;
    }

    private Optional<InputNovelty> noveltyOfNumber(BigDecimal number) {
        BigDecimal smallest = numbers.get(0);

        if (number.abs().compareTo(magnitudeMax) > 0) {
            return Optional.of(InputNovelty.MALFORMED);
        } else if (number.compareTo(smallest) < 0 && number.signum() <= 0) {
            return Optional.of(
                    number.signum() < 0 && smallest.signum() >= 0 ? InputNovelty.NEGATIVE : InputNovelty.SMALLER);
        }
        return Optional.of(InputNovelty.LARGER).filter(any -> number.compareTo(numbers.getLast()) > 0);
    }

    private Set<InputNovelty> noveltyOfText(String text) {
        boolean hasFields = isConstant(separators) && separators.getMax() > 1;
        if (isGrid ? isRagged(text) : hasFields && separatorsIn(text) != separators.getMax()) {
            return Set.of(InputNovelty.MALFORMED);
        } else if (!alphabet.containsAll(StringTokens.characters(text))) {
            return Set.of(InputNovelty.CHARACTER);
        } else if (!vocabulary.isEmpty() && !StringTokens.lowerCaseWords(text).allMatch(vocabulary::contains)) {
            return Set.of(InputNovelty.WORD);
        }
        return text.isEmpty() || characterClassPairs.containsAll(pairsOf(text))
                ? Set.of()
                : Set.of(InputNovelty.PATTERN);
    }

    private Set<InputNovelty> noveltyOfElements(Term container) {
        Set<InputNovelty> found = EnumSet.noneOf(InputNovelty.class);
        List<Term> parts = container.parts();
        boolean hasKeys = container.kind() == Kind.SET || container.kind() == Kind.MAP;
        if (parts.stream()
                        .map(one -> one.kind() == Kind.ENTRY ? one.parts().get(0) : one)
                        .distinct()
                        .count()
                < parts.size()) {
            found.add(hasKeys ? InputNovelty.MALFORMED : InputNovelty.DUPLICATES);
        }
        if (!hasKeys && !noveltiesInExamples.contains(InputNovelty.UNSORTED)) {
            List<BigDecimal> values = parts.stream()
                    .flatMap(one -> ReferenceConstants.numberOf(one).stream())
                    .toList();
            if (!values.equals(values.stream().sorted().toList())) {
                found.add(InputNovelty.UNSORTED);
            }
        }
        boolean mayBeGrid = !hasKeys
                && (examples.size() >= EXAMPLES_FOR_SHAPE || parts.stream().allMatch(Term::isContainer));
        if (mayBeGrid && parts.stream().map(ArgumentDomain::size).distinct().count() > 1) {
            found.add(InputNovelty.MALFORMED);
        }
        return found;
    }
}
