package gossipkit.grading.mutation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why no check kills a mutant of PIT, as an author claims in {@code equivalent-mutations.txt}.
 *
 * @param scope the method or class, if the claim is about all of it
 */
public record Exclusion(Kind kind, String reason, Optional<String> scope) {

    private static final Pattern QUOTATION = Pattern.compile("[\"“]([^\"”]*)[\"”]?");

    /** What the exclusion claims. After {@code NONE}, the kinds go from the strongest claim to the weakest. */
    public enum Kind {
        NONE("without a kind", "The reason names no kind, so the kit checks nothing of it."),
        EQUIVALENT("equivalent", "No input shows a difference."),
        UNSPECIFIED("unspecified", "The mutant differs, and a quoted sentence of the instructions allows that."),
        NOT_TESTED(
                "not tested", "The mutant breaks a rule, in runs that a grade does not make. It lowers both scores.");

        private final String label;
        private final String meaning;

        Kind(String label, String meaning) {
            this.label = label;
            this.meaning = meaning;
        }

        public String label() {
            return label;
        }

        public String meaning() {
            return meaning;
        }

        /** Whether the mutant is left out of the total, in the score without excluded mutants. */
        boolean leavesDenominator() {
            return this != NOT_TESTED;
        }
    }

    /** @param text the reason, which may begin with its kind and a colon */
    static Exclusion parse(String text, Optional<String> scope) {
        String[] parts = text.split("\\s*:\\s*", 2);
        for (Kind kind : Kind.values()) {
            if (parts.length == 2 && parts[0].replaceAll("[-_\\s]+", " ").equalsIgnoreCase(kind.label)) {
                return new Exclusion(kind, parts[1], scope);
            }
        }
        return new Exclusion(Kind.NONE, text, scope);
    }

    /** An error message with a remedy, if the exclusion lacks a reason or its claim is refuted. */
    public Optional<String> error(String instructions, boolean hasWitness) {
        if (reason.isEmpty()) {
            return Optional.of("the exclusion has a kind, but no reason. Write one after the colon");
        } else if (kind == Kind.EQUIVALENT && hasWitness) {
            return Optional.of("the mutant is called equivalent, but a witness shows a different answer."
                    + " Let a check kill it, or change its kind");
        }
        return kind == Kind.UNSPECIFIED ? quotationError(withoutMarkup(instructions)) : Optional.empty();
    }

    private Optional<String> quotationError(String instructions) {
        List<String> quotations = QUOTATION
                .matcher(reason)
                .results()
                .map(found -> found.group(1))
                .filter(text -> !withoutMarkup(text).isEmpty())
                .toList();
        if (quotations.isEmpty()) {
            return Optional.of("the mutant is called unspecified, but quotes nothing."
                    + " Put the sentence of the instructions that allows it in double quotes");
        }
        return quotations.stream()
                .filter(text -> !instructions.contains(withoutMarkup(text)))
                .findFirst()
                .map(text -> "the instructions do not say \"" + text + "\". Quote the lab's README.md or BONUS.md");
    }

    /** The text without line breaks, bullets, link targets, anchors and marks of emphasis. */
    private static String withoutMarkup(String markdown) {
        return markdown.replaceAll("(?m)^ *(> ?)*([-+] )?", "")
                .replaceAll("]\\([^)]*\\)|</?a( [^>]*)?>|[`*_\\\\\\[\\]]", "")
                .replaceAll("[\\s\\h]+", " ")
                .strip();
    }

    @Override
    public String toString() {
        return kind.label + ": " + reason;
    }
}
