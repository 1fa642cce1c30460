package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Endless timers and messages fail the checks that meet them, are named, and leave time for all other checks. */
@Tag("ci")
class EndlessRunsTest {

    /** The sandbox answers more than this within the CPU time of a grade. */
    private static final long CALLS_MAX = 1_000_000;

    private static final String TIMERS = "timers in a row";
    private static final String ANSWERS = "messages in a row";
    private static final String GROWTH = "waiting timers or messages";

    private final AtomicLong calls = new AtomicLong();

    /**
     * Code that is put into the reference, before the text {@code place}.
     *
     * @param words what the report must say of it
     */
    record Loop(String lab, String file, String place, String code, String words) {}

    private static Loop swimTimer(String purpose, String delay, int copies, String words) {
        String again = ("out.schedule(name, Duration." + delay + ");").repeat(copies);
        String code = "if (name.startsWith(\"" + purpose + "\") && tasks.containsKey(name)) {" + again + "return;}";
        return new Loop("swim", "Timers", "Consumer<Outbox> task = tasks.remove", code, words);
    }

    private static Loop swimEcho(String type, int copies, String words) {
        String code = "if (message instanceof " + type + ") {" + "out.send(from, message);".repeat(copies) + "}";
        return new Loop("swim", "GossipProtocol", "handle(from, message, out);", code, words);
    }

    private static Loop returning(String lab, String file, String place, String when, String actions, String words) {
        return new Loop(lab, file, place, "if (" + when + ") return List.of(" + actions + ");", words);
    }

    static Stream<Loop> loops() {
        String echo = "new Send(from, message)";
        String echoes = echo + ", " + echo;
        String atOnce = "new ScheduleTimer(timer, java.time.Duration.ZERO)";
        String later = "new ScheduleTimer(timer, settings.retryTimeout())";
        String noHolder = "if (request.isEmpty())";
        String onGossip = "if (message instanceof Gossip";
        String onPush = "if (message instanceof Push";
        return Stream.of(
                swimTimer("suspicion", "ofMillis(1)", 1, TIMERS),
                swimTimer("suspicion", "ofMillis(50)", 1, "its suspicion is over"),
                swimTimer("suspicion", "ofMillis(500)", 2, GROWTH),
                swimEcho("Ack", 1, ANSWERS),
                returning("broadcast", "BroadcastTree", noHolder, "request.isEmpty()", atOnce, TIMERS),
                returning("broadcast", "BroadcastTree", noHolder, "request.isEmpty()", later + ", " + later, GROWTH),
                returning("broadcast", "BroadcastTree", onGossip, "message instanceof Prune", echo, ANSWERS),
                returning("rumour", "RumourProtocol", onPush, "message instanceof Known", echoes, GROWTH),
                returning(
                        "repair",
                        "MerkleReplica",
                        "return answer(",
                        "message instanceof Entries",
                        echo,
                        "no answer to Entries"),
                new Loop(
                        "quorum",
                        "QuorumMember",
                        "int readies =",
                        "if (from != null) return toAll(Kind.READY, slot, payload);",
                        "comes to rest"));
    }

    @Test
    void aTimerThatSetsItselfAgainAtOnceIsNamedAndCostsNoEarlierTask() throws Ungradable {
        GradeReport report = assertNamed(swimTimer("suspicion", "ZERO", 1, "handleTimer(\"suspicion-"));

        assertThat(report.items().get(0).isFull()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("loops")
    @Tag("weekly")
    void eachKindOfLoopIsNamedAndAllChecksRun(Loop loop) throws Ungradable {
        assertNamed(loop);
    }

    @Test
    @Tag("weekly")
    void anIdleTimerMaySetItselfAgainForEver() throws Ungradable {
        String idle = "if (name.equals(\"idle\") || name.endsWith(\"-1\") && tasks.containsKey(name))"
                + " out.schedule(\"idle\", Duration.ofMillis(100));";

        GradeReport report = grade(new Loop("swim", "Timers", "Consumer<Outbox> task = tasks.remove", idle, ""));

        assertThat(report.failures()).isEmpty();
        assertThat(report.passed()).isTrue();
    }

    private GradeReport assertNamed(Loop loop) throws Ungradable {
        GradeReport report = grade(loop);

        assertThat(report.allFailures()).map(CheckReport::outcome).containsOnly(Outcome.FAILED);
        assertThat(report.allFailures())
                .map(check -> check.message().orElseThrow().text())
                .anyMatch(text -> text.contains(loop.words()));
        assertThat(report.passed()).isFalse();
        assertThat(calls).hasValueLessThan(CALLS_MAX);
        return report;
    }

    private GradeReport grade(Loop loop) throws Ungradable {
        Subjects subjects = new Subjects();
        Lab lab = Labs.of(loop.lab());
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().base().files());
        String source = files.get(loop.file() + ".java");
        assertThat(source).containsOnlyOnce(loop.place());
        files.put(loop.file() + ".java", source.replace(loop.place(), loop.code() + loop.place()));
        try (LoadedSubject subject = subjects.load(new SubjectSources("endless", lab, files))) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(counted(subject), 1, Optional.empty());
        }
    }

    private LoadedSubject counted(LoadedSubject subject) {
        return subject.wrapped((instances, part) -> arguments -> {
            var member = instances.make(arguments);
            return (proxy, method, values) -> {
                calls.addAndGet(method.getName().startsWith("handle") ? 1 : 0);
                return member.invoke(proxy, method, values);
            };
        });
    }
}
