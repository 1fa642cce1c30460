package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises the rows that a spreadsheet or a platform adds below the learners, such as "Total". */
public final class SummaryRow {

    private static final Set<String> LABELS = Stream.of(
                    "Total, Totals, Grand total, Subtotal, Sum, Average, Averages, Avg, Mean, Median",
                    "Overall average, Class average, Course average, Group average",
                    "Gesamt, Insgesamt, Summe, Gesamtsumme, Zwischensumme, Ergebnis, Gesamtergebnis",
                    "Durchschnitt, Gesamtdurchschnitt, Gruppendurchschnitt, Mittelwert, Gesamtmittelwert",
                    "Totaux, Total général, Sous-total, Somme, Moyenne, Moyenne générale, Moyenne du groupe, Médiane",
                    "Totales, Suma, Suma total, Promedio, Promedio general, Promedio del grupo, Media, Mediana")
            .flatMap(labels -> Stream.of(labels.split(",")))
            .map(NormalizedWords::key)
            .collect(Collectors.toUnmodifiableSet());

    /** The count in "Total: 25" or "Average (25 students)". */
    private static final Pattern COUNT = Pattern.compile("[:(\\h]+\\d.*");

    private SummaryRow() {}

    /** Whether such a label is all that identifies the row. Somebody who has that name and an id is a learner. */
    static boolean is(Learner learner) {
        List<String> cells = Stream.concat(
                        Stream.of(learner.named() ? learner.name() : "", learner.id()), learner.ids().stream())
                .filter(cell -> !NormalizedWords.key(cell).isEmpty())
                .toList();
        return cells.size() == 1 && isLabel(cells.get(0));
    }

    public static boolean isLabel(String text) {
        return LABELS.contains(NormalizedWords.key(COUNT.matcher(text).replaceFirst("")));
    }
}
