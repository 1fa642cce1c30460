package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Moodle. A learner's number decides whether more time is an override, an extension, or a line of --adjust. */
record MoodleSite(Language language, List<String> flags) implements Site {

    private static final int OVERRIDE = 0;
    private static final int EXTENSION = 1;
    private static final int TABLE = 2;

    record Language(
            String tag,
            String header,
            String participant,
            String date,
            String submitted,
            String late,
            String extension) {
        @Override
        public String toString() {
            return tag;
        }
    }

    static final List<Language> LANGUAGES = List.of(
            new Language(
                    "en",
                    "Identifier|Full name|Status|Group|Due date|Grade|Maximum grade|Last modified (submission)",
                    "Participant ",
                    "EEEE, d MMMM yyyy, h:mm a",
                    "Submitted for grading",
                    "%d days %d mins late",
                    "Extension granted until: "),
            new Language(
                    "de",
                    "ID|Vollständiger Name|Status|Gruppe|Fälligkeitsdatum|Bewertung|Bestwertung|Zuletzt geändert (Abgabe)",
                    "Teilnehmer/in",
                    "EEEE, d. MMMM yyyy, HH:mm",
                    "Zur Bewertung abgegeben",
                    "%d Tage %d Minuten zu spät",
                    "Verlängertes Abgabeende bis: "),
            new Language(
                    "fr",
                    "Identifiant|Nom complet|Statut|Groupe|Date limite|Note|Note maximale|Dernière modification (travail remis)",
                    "Participant",
                    "EEEE d MMMM yyyy, HH:mm",
                    "Remis pour évaluation",
                    "en retard de %d jours %d min",
                    "Prolongation accordée jusqu'au "),
            new Language(
                    "es",
                    "Identificador|Nombre completo|Estado|Grupo|Fecha de entrega|Calificación|Calificación máxima|"
                            + "Última modificación (entrega)",
                    "Participante",
                    "EEEE, d 'de' MMMM 'de' yyyy, HH:mm",
                    "Enviado para calificar",
                    "%d días %d minutos después",
                    "Prórroga concedida hasta: "));

    @Override
    public void download(Term term, Path folder) {
        for (Team team : term.teams) {
            Student first = team.members().get(0);
            String author = team.name().isEmpty() ? first.name + "_" + first.id : team.name() + "_" + team.number();
            OutputFolder.writeFile(
                    folder.resolve(author + "_assignsubmission_file/" + FILE),
                    team.last().source());
        }
    }

    @Override
    public Map<String, String> tables(Term term) {
        return Map.of("roster", Site.table(language.header, term.enrolled(), student -> row(term, student)));
    }

    private String row(Term term, Student student) {
        DateTimeFormatter dates = DateTimeFormatter.ofPattern(language.date, Locale.forLanguageTag(language.tag));
        LocalDateTime time = student.team.last().time().withSecond(0);
        LocalDateTime due = granted(student, OVERRIDE).orElse(term.course.deadline());
        Optional<LocalDateTime> extension = granted(student, EXTENSION);
        Duration delay = Duration.between(extension.orElse(due), time);
        List<String> status = new ArrayList<>(List.of(language.submitted));
        if (delay.toMinutes() > 0) {
            status.add(language.late.formatted(
                    delay.toDays(), delay.minusDays(delay.toDays()).toMinutes()));
        }
        extension.ifPresent(until -> status.add(language.extension + dates.format(until)));
        return String.join(
                "|",
                language.participant + student.id,
                student.name,
                String.join(" - ", status),
                student.team.name(),
                dates.format(due),
                "",
                "20",
                dates.format(time));
    }

    @Override
    public Optional<LocalDateTime> until(Term term, Student student) {
        return granted(student, TABLE);
    }

    @Override
    public Evidence evidence() {
        return Evidence.TIMES;
    }

    @Override
    public String export() {
        return "moodle/marks.csv";
    }

    @Override
    public boolean hasSeparateTimes() {
        return true;
    }

    private static Optional<LocalDateTime> granted(Student student, int way) {
        return student.extension.filter(any -> student.id % 3 == way);
    }
}
