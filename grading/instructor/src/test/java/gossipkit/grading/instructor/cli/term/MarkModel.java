package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.time.LocalDateTime;
import java.util.Comparator;

/** The rules of GRADEBOOKS.md and SUBMISSIONS.md. It knows no platform, and uses no code of the kit. */
record MarkModel(Term term, boolean atDeadline) {

    private static final int PASS_TENTHS = 700;

    /** @param result the mark and the pass, as final.csv has them */
    record Expected(String result, int score, int lateDays, boolean setByHand) {}

    Expected of(Student student) {
        int score = counted(student.team).score();
        int days = student.excused ? 0 : lateDays(student.team);
        return new Expected(result(student, score, days), score, days, student.mark.isPresent());
    }

    LocalDateTime due(Team team) {
        return team.members().stream()
                .flatMap(member -> member.extension.stream())
                .max(Comparator.naturalOrder())
                .orElse(term.deadline);
    }

    /** The first upload of the code that is graded. */
    Upload counted(Team team) {
        boolean acceptsLateWork = !atDeadline || team.members().stream().anyMatch(member -> member.excused);
        Upload last = team.uploads().stream()
                .filter(upload ->
                        acceptsLateWork || upload.time().isBefore(due(team).plusMinutes(1)))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        return team.uploads().stream()
                .filter(upload -> upload.score() == last.score())
                .findFirst()
                .orElseThrow();
    }

    int lateDays(Team team) {
        LocalDateTime minute = counted(team).time().withSecond(0);
        int days = 0;
        while (minute.isAfter(due(team).plusDays(days))) {
            days++;
        }
        return minute.isAfter(due(team).plusMinutes(term.graceMinutes)) ? days : 0;
    }

    /** Whether the last punctual upload would get more than the one that counts. */
    boolean losesByLateWork(Student student) {
        Upload punctual = student.team.uploads().stream()
                .filter(upload -> upload.time().isBefore(due(student.team).plusMinutes(term.graceMinutes + 1)))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        return pointsOf(result(student, punctual.score(), 0))
                > pointsOf(of(student).result());
    }

    private static double pointsOf(String result) {
        return result.isEmpty() ? -1 : Double.parseDouble(result.split(" ")[0]);
    }

    private String result(Student student, int score, int days) {
        if (student.mark.isPresent()) {
            int set = 10 * student.mark.get();
            return text(set, set >= PASS_TENTHS);
        }
        if (days > term.maxDays) {
            return "";
        }
        int cost = days * term.perDay;
        int penalty = term.percent ? (score * Math.min(100, cost) + 5) / 10 : 10 * cost;
        int corrections = student.corrections.stream().reduce(0, Integer::sum);
        int tenths = Math.max(0, Math.min(1_000, 10 * (score + corrections) - penalty));
        boolean passed = tenths >= PASS_TENTHS && score % 10 != 5;
        return text(passed ? tenths : Math.min(tenths, 10 * term.cap), passed);
    }

    private static String text(int tenths, boolean passed) {
        return tenths / 10 + "." + tenths % 10 + " " + passed;
    }
}
