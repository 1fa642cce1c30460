package gossipkit.grading.gradebook.ledger;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** The rules that decide a mark. Each is the sentence with its number in {@code docs/RULES.md}. */
public enum Rule {
    OWNER,
    NAME,
    NAME_PATTERN,
    TEAM,
    ONE_SUBMISSION,
    WORK_ELSEWHERE,
    LAST_ATTEMPT,
    CANDIDATES,
    OTHER_BRANCH,
    INSTRUCTORS_CODE,
    FOREIGN_CODE,
    UNSEEN_WORK,
    CHOICE,
    COMMIT_TIME,
    SAME_CODE,
    REDATED,
    TURNED_UP,
    DUE_TIME,
    LATE_DAYS,
    TOO_LATE,
    SCORE,
    STARTER,
    LIMIT,
    PARTS,
    PENALTY,
    POINTS,
    MARK,
    UNUSED_ENTRY,
    EXPORT,
    PLATFORM,
    COHORT_REPORT;

    public int number() {
        return ordinal() + 1;
    }

    /** {@code rule 8}, or {@code rules 2, 8, 21}. */
    public static String cite(Collection<Rule> rules) {
        List<String> numbers = new TreeSet<>(rules)
                .stream().map(rule -> Integer.toString(rule.number())).toList();
        return (numbers.size() == 1 ? "rule " : "rules ") + String.join(", ", numbers);
    }

    public String citation() {
        return cite(List.of(this));
    }
}
