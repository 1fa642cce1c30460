package gossipkit.grading.core.submission;

import gossipkit.grading.core.lab.Lab;

/**
 * A mistake that the suite is known to catch.
 *
 * @param lab whose reference it changes
 * @param id as in {@code mutant:ID}
 * @param title the mistake in a few words
 * @param rule the rule that it breaks; empty if it names none
 * @param origin {@code sheet}, {@code kit}, {@code pit} or {@link #PUBLISHED}
 * @param declared the item that must catch it
 * @param belief what its author believed
 * @param wrong why that is wrong
 */
public record KnownMutant(
        Lab lab, String id, String title, String rule, String origin, String declared, String belief, String wrong) {

    /** What stands before its id on a command line. */
    public static final String PREFIX = "mutant:";

    /** The origin of the kit's own reference, which is a mutant in a course that adds a rule. */
    static final String PUBLISHED = "published";

    /** Whether it is the kit's own reference, and so has no diff. */
    public boolean isPublishedSolution() {
        return origin.equals(PUBLISHED);
    }

    /** How a command line names it. */
    public String argument() {
        return PREFIX + id;
    }

    /** Whether it is a mistake in the bonus: of the exercise itself it breaks nothing. */
    public boolean bonus() {
        return lab.isBonusTask(declared);
    }

    /** Whether an import has made it. That keeps only killed mutants, so their kills say nothing about the tests. */
    public boolean isGenerated() {
        return lab.isImported() && origin.equals("pit");
    }

    /** This mutant under another title. */
    public KnownMutant withTitle(String other) {
        return new KnownMutant(lab, id, other, rule, origin, declared, belief, wrong);
    }

    /** This mutant as one that breaks another rule. */
    public KnownMutant withRule(String other) {
        return new KnownMutant(lab, id, title, other, origin, declared, belief, wrong);
    }
}
