package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bug costs points in the task that its code belongs to. That task scores 0 only if its main feature does not work. */
@Tag("weekly")
class CostOfBugsTest {

    private static final Lab SWIM = Labs.of("swim");

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            suspicion_timeout | minus(config.probeInterval())                   | minus(config.probeInterval()).minusMillis(1)
            indirect_probe    | for (Belief relay : chosen)                     | for (Belief relay : chosen.stream().limit(1).toList())
            refutation        | announceRefutation(Address rumourCameFrom, Outbox out) { | announceRefutation(Address rumourCameFrom, Outbox out) { if (true) return;
            dead_transition   | suspicion.id(), timeout,                        | suspicion.id(), timeout.multipliedBy(3),
            fanout_limit      | dissemination.spread(out);                      | ''
            """)
    void aTaskThatIsDoneLateOrSparinglyKeepsSomePoints(String task, String correct, String wrong) throws Ungradable {
        GradeReport report = grade(SWIM, SWIM.item(task).orElseThrow(), correct, wrong);

        assertThat(report.failures()).isNotEmpty();
        assertThat(report.score().tenths()).isPositive();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            swim      | dead_transition | List.copyOf(others.all())              | others.all()
            rumour    | expire          | held.values().removeIf(this::isOver);  | for (var one : held.values()) if (isOver(one)) held.remove(one.id());
            broadcast | peers           | waiting.remove(peer);                  | for (var one : waiting.keySet()) if (one.equals(peer)) waiting.remove(one);
            seal      | window          | accepted.headSet(end(), true).clear(); | for (Long one : accepted) if (one <= end()) accepted.remove(one);
            sets      | one_replica     | remove(String element) {               | remove(String element) { for (var one : alive.keySet()) if (alive.get(one).equals(element)) alive.remove(one);
            versions  | conflict        | living.keySet().removeIf(write -> Events.covers(seen, write)); | for (var one : living.keySet()) if (Events.covers(seen, one)) living.remove(one);
            """)
    void removingInsideALoopCrashesInTheTaskThatRemoves(String id, String task, String correct, String wrong)
            throws Ungradable {
        Lab lab = Labs.of(id);

        assertThat(grade(lab, lab.item(task).orElseThrow(), correct, wrong).failures())
                .map(check -> check.message().orElseThrow().text())
                .anyMatch(text -> text.contains("ConcurrentModificationException"));
    }

    @Test
    void aLastSurvivorThatThrowsMissesAGuarantee() throws Ungradable {
        String probe = "return probeOrder.isEmpty() ? null";
        String crash = "if (probeOrder.isEmpty() && tombstones() > 0) throw new IllegalStateException();";

        assertThat(grade(SWIM, Item.GUARANTEES, probe, crash + probe).unmetGuarantees())
                .map(CheckReport::id)
                .contains("guarantee.every-crash-is-noticed");
    }

    @Test
    void aSendCountThatIsNotRestartedCostsNothingInTheTaskOfM4() throws Ungradable {
        String restarts = "entries.put(claim.id(), new Entry(claim));";
        String goesOn = "Entry next = new Entry(claim); Entry old = entries.put(claim.id(), next);"
                + " next.sends = old == null ? 0 : old.sends;";

        assertThat(grade(SWIM, SWIM.item("dead_transition").orElseThrow(), restarts, goesOn)
                        .failures())
                .isEmpty();
    }

    /** Grades one task of the reference, in which the wrong code replaces the correct code. */
    private GradeReport grade(Lab lab, Item task, String correct, String wrong) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().base().files());
        assertThat(files.values()).anyMatch(text -> text.contains(correct));
        files.replaceAll((name, text) -> text.replace(correct, wrong));
        try (LoadedSubject subject = subjects.load(new SubjectSources("the reference with a bug", lab, files))) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.of(task));
        }
    }
}
