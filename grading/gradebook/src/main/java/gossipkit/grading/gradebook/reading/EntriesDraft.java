package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.report.marking.Correction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One learner's {@link Entries}, while the lines of the tables are read. */
final class EntriesDraft {

    private final List<Correction> corrections = new ArrayList<>();
    private final Map<String, Correction> parts = new HashMap<>();
    private final Set<Notice> unused = new LinkedHashSet<>();
    private Optional<Correction> mark = Optional.empty();
    private Optional<Entries.Days> days = Optional.empty();
    private Optional<Deadline> extension = Optional.empty();
    private String lateReason = "";
    private Optional<String> commit = Optional.empty();
    private Optional<String> submission = Optional.empty();

    void addCorrection(Correction points) {
        corrections.add(points);
    }

    void setPart(String part, Correction points) {
        parts.put(part, points);
    }

    void setMark(Correction points) {
        mark = Optional.of(points);
    }

    void setListedDays(BigDecimal count) {
        days = Optional.of(new Entries.Days(count, false));
    }

    /** These days replace those of {@code --late}. */
    void setDays(BigDecimal count, String reason) {
        days.map(Entries.Days::count)
                .filter(listed -> listed.compareTo(count) != 0)
                .ifPresent(listed -> addUnused(
                        "\"days\" of " + listed.toPlainString() + " in --late does not count, because --adjust has "
                                + count.toPlainString(),
                        "keep only the correct one"));
        days = Optional.of(new Entries.Days(count, true));
        lateReason = reason;
    }

    void setExtension(Deadline until, String reason) {
        extension = Optional.of(until);
        lateReason = reason;
    }

    void setCommit(String name) {
        commit = Optional.of(name);
    }

    void setSubmission(String name) {
        submission = Optional.of(name);
    }

    void addUnused(String text, String remedy) {
        unused.add(new Notice(Notice.Kind.UNUSED_ENTRY, text, remedy));
    }

    Entries entries() {
        return new Entries(
                List.copyOf(corrections),
                Map.copyOf(parts),
                mark,
                days,
                extension,
                lateReason,
                commit,
                submission,
                List.copyOf(unused));
    }
}
