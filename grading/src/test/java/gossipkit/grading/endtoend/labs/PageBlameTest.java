package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code rules: page}, the task, the sentence and the hints of a failure fit its symptom. */
@Tag("ci")
class PageBlameTest {

    private static final Lab BY_PAGE = CourseLabs.of("swim", "rules: page");
    private static final String FILE = "GossipProtocol.java";
    private static final String ASK_RELAYS = "for (Address relay :";
    private static final String FORWARDED_SEQ = "new Ack(relay.requesterSeq(),";

    private final Subjects subjects = new Subjects();

    @Test
    void anExceptionInTheTimerOfTask5CostsNoEarlierTask() throws Ungradable {
        GradeReport report = grade(Optional.empty(), ASK_RELAYS, "candidates.clear(); " + ASK_RELAYS);

        assertThat(report.items().subList(0, 4)).allMatch(ItemReport::isFull);
        assertThat(firstFailure(report).id()).isEqualTo("indirect_probe.silence-asks-the-relays");
        assertThat(firstFailure(report).hints().getFirst()).startsWith("Does that line change a collection");
    }

    @Test
    @Tag("weekly")
    void anEndlessLoopInTheTimerOfTask5CostsNoEarlierTask() throws Ungradable {
        GradeReport report = grade(Optional.empty(), ASK_RELAYS, "while (!candidates.isEmpty()) {} " + ASK_RELAYS);

        assertThat(report.items().subList(0, 4)).allMatch(ItemReport::isFull);
        assertThat(firstFailure(report).id()).isEqualTo("indirect_probe.silence-asks-the-relays");
    }

    @Test
    void anExceptionInTheAnswerToAPingCostsTask1Nothing() throws Ungradable {
        String answer = "answerPing(from, ping, actions);";

        assertThat(gradeTask("bootstrap", answer, "throw new IllegalStateException();")
                        .failures())
                .isEmpty();
    }

    @Test
    void aTaskThatFailsAfterTheCrashOfALaterOneShowsThatCrash() throws Ungradable {
        String start = "public List<GossipAction> handleMessage(Address from, GossipMessage message) {";
        String crash = " if (message instanceof Ping) { throw new IllegalStateException(); }";

        assertThat(gradeTask("bootstrap", start, start + crash).failures())
                .map(check -> check.message().orElseThrow().found())
                .singleElement()
                .asString()
                .contains("threw IllegalStateException");
    }

    @Test
    void aCrashInTheDeterminismCheckQuotesNothingAboutHashMaps() throws Ungradable {
        GradeReport report = gradeTask("probe_cycle", "forgetLongGone();", "List.of().getFirst();");

        assertThat(report.failures()).map(CheckReport::id).contains("probe_cycle.same-inputs-give-same-actions");
        assertThat(report.failures())
                .noneMatch(check -> (check.message().orElseThrow().text() + check.hints()).contains("HashMap"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new Ack(relay.requesterSeq(),     | new Ack(ack.seq(),                         | the seq of the Ack        | a-relay-forwards-the-ack
            relay.target(), piggyback         | selfId, piggyback                          | the field from of the Ack | a-relay-forwards-the-ack
            new Send(relay.requesterAddress() | new Send(view.get(relay.target()).address() | the receivers of an Ack   | an-ack-goes-where-the-request-came-from
            """)
    void theSentenceAndTheHintsFitTheFieldThatDiffers(String correct, String wrong, String field, String property)
            throws Ungradable {
        String id = "ping_ack." + property;

        CheckReport failure = firstFailure(gradeTask("ping_ack", correct, wrong));

        assertThat(failure.id()).isEqualTo(id);
        assertThat(failure.message().orElseThrow().text())
                .contains(BY_PAGE.statement(id).orElseThrow().sentence(), field);
        assertThat(failure.hints())
                .isEqualTo(BY_PAGE.statement(id).orElseThrow().hints());
    }

    @Test
    void aFailureNamesTheMessageAndTheEarlierStateThatItNeeds() throws Ungradable {
        String merge = "merge(claim, actions);\n            }";
        String skip = "if (message instanceof Sync && find(claim.id()).filter(old -> old.state() == MemberState.LEFT)"
                + ".isPresent()) { continue; } ";

        assertThat(gradeTask("bootstrap", merge, skip + merge).failures())
                .map(check -> check.message().orElseThrow().text())
                .anyMatch(text -> text.contains("It needs a member that had LEFT, claims that come in a Sync"));
    }

    @Test
    void aFailedCheckComesBeforeTheGuaranteeThatItBreaks() throws Ungradable {
        GradeReport report = grade(Optional.empty(), FORWARDED_SEQ, "new Ack(ack.seq(),");

        String text = TextReport.of(report, Paint.PLAIN, "ada", 1);

        assertThat(text.indexOf("the seq of the Ack")).isPositive().isLessThan(text.indexOf("BROKEN"));
        assertThat(report.failures())
                .noneMatch(check -> check.message().orElseThrow().text().contains("Answer to the address"));
    }

    private static CheckReport firstFailure(GradeReport report) {
        return report.diagnosis().firstFailure().orElseThrow().first();
    }

    private GradeReport gradeTask(String task, String correct, String wrong) throws Ungradable {
        return grade(Optional.of(task), correct, wrong);
    }

    /** Grades the solution that was written from the page alone, with one edit. */
    private GradeReport grade(Optional<String> task, String correct, String wrong) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.find("src/test/resources/first-page").files());
        assertThat(files.get(FILE)).containsOnlyOnce(correct);
        files.put(FILE, files.get(FILE).replace(correct, wrong));
        try (LoadedSubject loaded = subjects.load(new SubjectSources("ada", BY_PAGE, files))) {
            return new Grader(CheckCatalogue.of(BY_PAGE), SuiteSettings.outcomesOnly())
                    .grade(loaded, 1, task.flatMap(BY_PAGE::item));
        }
    }
}
