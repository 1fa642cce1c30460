package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.text.Normalizer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A status in Moodle's worksheet: {@code Submitted for grading - 2 days late}. The lateness is the second part. */
public record SubmissionStatus(State state, Optional<String> lateness) {

    public static final SubmissionStatus UNKNOWN = new SubmissionStatus(State.UNKNOWN, Optional.empty());

    private static final Pattern BETWEEN_PARTS = Pattern.compile("\\h-(?=\\h|$)");

    /** Matches "2 days late", but not the duration that Moodle shows for an overdue, missing submission. */
    private static final Pattern LATE = Pattern.compile(
            "(?iu)\\d.*\\h(late|zu spät|später|verspätet|de retard|después|tarde|de retraso)|en retard de\\h\\d.*");

    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,4})\\h*(\\p{L}+)");
    private static final Duration YEAR = Duration.ofDays(365);

    /** How the status begins, in English, German, French and Spanish. */
    public enum State {
        SUBMITTED("Submitted", "Zur Bewertung abgegeben", "Remis", "Enviado"),
        DRAFT("Draft", "Entwurf", "Brouillon", "Borrador"),
        REOPENED("Reopened", "Erneut geöffnet", "Rouvert", "Reabierto"),
        NONE(
                "No submission",
                "Keine Abgabe",
                "Pas de travail remis",
                "Aucun travail remis",
                "Non remis",
                "Sin entrega",
                "No entregado"),
        UNKNOWN;

        private final List<String> keys;

        State(String... beginnings) {
            keys = Stream.of(beginnings).map(NormalizedWords::key).toList();
        }

        private static State of(String cell) {
            String key = NormalizedWords.key(cell);
            return Stream.of(values())
                    .filter(state -> state.keys.stream().anyMatch(key::startsWith))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    public static SubmissionStatus of(String cell) {
        State state = State.of(cell);
        // Moodle calls a reopened attempt late from the moment when the instructor reopened it.
        Optional<String> lateness = BETWEEN_PARTS
                .splitAsStream(Normalizer.normalize(cell, Normalizer.Form.NFC))
                .map(String::strip)
                .filter(part -> state != State.REOPENED && LATE.matcher(part).matches())
                .findFirst();
        return new SubmissionStatus(state, lateness);
    }

    /** How late the submission is by Moodle's own due date: zero if on time, empty if the status does not say. */
    public Optional<Duration> delay() {
        if (lateness.isEmpty() && state != State.SUBMITTED) {
            return Optional.empty();
        }
        return Optional.of(AMOUNT.matcher(lateness.orElse(""))
                .results()
                .map(amount ->
                        unit(NormalizedWords.key(amount.group(2))).multipliedBy(Integer.parseInt(amount.group(1))))
                .reduce(Duration.ZERO, Duration::plus));
    }

    private static Duration unit(String word) {
        return switch (word) {
            case "year", "years", "jahr", "jahre", "an", "ans", "annee", "annees", "ano", "anos" -> YEAR;
            case "day", "days", "tag", "tage", "jour", "jours", "dia", "dias" -> Duration.ofDays(1);
            case "h", "hour", "hours", "stunde", "stunden", "heure", "heures", "hora", "horas" -> Duration.ofHours(1);
            default -> word.startsWith("min") ? Duration.ofMinutes(1) : Duration.ofSeconds(1);
        };
    }
}
