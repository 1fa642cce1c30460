package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.text.MarkdownText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The sentences, in one language, that tell learners in a handout how a score becomes a final mark. */
record MarkingNotice(
        String pointsPerDay,
        String percentPerDay,
        String grace,
        String maxDays,
        String noLateWork,
        String parts,
        String limit,
        String starter) {

    static final MarkingNotice ENGLISH = new MarkingNotice(
            "Each day begun after the deadline costs %s of 100 points",
            "Each day begun after the deadline costs %s %% of the mark that you earned",
            "A delay of up to %d min counts as on time",
            "Late work gets no mark after day %d",
            "Late work gets no mark",
            "Parts of the final mark, out of 100: %s",
            "If your work does not pass, its score counts as at most %d of 100",
            "The untouched starter counts as 0");

    static final MarkingNotice FRENCH = new MarkingNotice(
            "Points retirés par jour de retard entamé : %s sur 100",
            "Chaque jour de retard entamé coûte %s %% de la note obtenue",
            "Un retard de %d min au plus ne compte pas",
            "Un travail en retard n'est plus noté après le jour %d",
            "Un travail en retard n'est pas noté",
            "Composantes de la note finale, sur 100 : %s",
            "Si votre travail ne réussit pas, ses points comptent pour au plus %d sur 100",
            "Le squelette rendu tel quel compte pour 0");

    /** A line of Markdown for each rule that applies in that lab. */
    List<String> lines(Lab lab) {
        CourseTerms terms = lab.terms();
        List<String> lines = new ArrayList<>(terms.late().map(this::lateness).orElse(List.of()));
        if (!terms.parts().isEmpty()) {
            lines.add(parts.formatted(terms.parts().entrySet().stream()
                    .map(part -> MarkdownText.escape(part.getKey()) + " " + part.getValue())
                    .collect(Collectors.joining(", "))));
        }
        MarkingScheme.limitOf(lab.passMark(), terms).ifPresent(most -> lines.add(limit.formatted(most.tenths() / 10)));
        lines.add(starter);
        return lines;
    }

    private List<String> lateness(LatePolicy late) {
        List<String> lines = new ArrayList<>();
        if (late.maxDays().equals(Optional.of(0))) {
            lines.add(noLateWork);
        } else {
            lines.add((late.percent() ? percentPerDay : pointsPerDay).formatted(late.perDay()));
            late.maxDays().ifPresent(days -> lines.add(maxDays.formatted(days)));
        }
        if (!late.grace().isZero()) {
            lines.add(grace.formatted(late.grace().toMinutes()));
        }
        return lines;
    }
}
