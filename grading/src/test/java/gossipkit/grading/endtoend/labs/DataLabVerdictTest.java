package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An ordinary bug in a lab without a simulated network breaks the guarantee that it defeats, and costs its own task. */
@Tag("ci")
class DataLabVerdictTest {

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            versions | return leavesNoGap ? | return false ? | replaced-values-stay-gone
            versions | happen(seen)) | happen(known)) | no-write-is-lost-with-delete
            versions | : Order.AFTER | : Order.BEFORE | no-write-is-lost-with-compare
            sets | return anyDied | return false | removed-elements-stay-gone
            sets | seen.highest(id) + 1 | alive.size() + 1 | no-add-is-lost
            sketch | Math.max(1, hashes) | 1 | false-positives-are-rare
            sketch | -n * StrictMath.log( | -n * StrictMath.log10( | false-positives-are-rare
            sketch | alpha() * r * r | r * r | the-estimate-is-near
            sketch | 1.0, -rank | 1.0, rank | the-estimate-is-near
            sketch | digest.salt() | settings.salt() | added-items-are-found-with-digest
            repair | Long.toString(entry.version()) | "" | every-write-reaches-all-replicas
            repair | .stream().map(held | .stream().limit(1).map(held | every-write-reaches-all-replicas
            seal | number <= end() | number < end() | no-message-gets-in-twice
            seal | accepted.last() - size | accepted.last() - size / 2 | every-true-message-gets-in
            seal | Number = clock.millis() | Number = clock.millis() / 10 | a-member-is-heard-after-its-restart
            seal | maxAge().toMillis() | maxAge().toSeconds() | every-true-message-gets-in
            seal | config.maxAge().toMillis() | 30 | every-true-message-gets-in
            seal | config.maxAge().toMillis() | 30_000 | every-true-message-gets-in
            seal | Math.abs(message.timeMillis() | Math.abs((int) message.timeMillis() | every-true-message-gets-in
            seal | (isStale(message)) | (message.timeMillis() > clock.millis()) | every-true-message-gets-in
            seal | level + gained | level | every-true-message-gets-in
            seal | (isReplayed(message)) | (isReplayed(message) && !from.host().equals(message.origin())) | no-message-gets-in-twice
            seal | message.origin().equals(keys.self()) | false | no-message-gets-in-twice
            versions | living.put(write, value); | if (!living.containsValue(value)) living.put(write, value); | no-write-is-lost
            versions | seen.upTo(event.replica()) == event.number() - 1 | (Long) seen.upTo(event.replica()) == (Long) (event.number() - 1) | replaced-values-stay-gone
            sets | its.equals(element) | its.equalsIgnoreCase(element) | no-add-is-lost
            sketch | filter.salt(), | (int) filter.salt(), | added-items-are-found
            sketch | SketchSettings(filter.shape() | SketchSettings(settings.shape() | gossip-keeps-the-count
            sets | if (other.getValue() > counts | if (other.getValue() < counts.getOrDefault(other.getKey(), 0L)) break; if (other.getValue() > counts | each-call-is-counted-once
            repair | IntStream.rangeClosed(0, depth) | IntStream.of(0, depth - 1, depth) | every-write-reaches-all-replicas
            repair | news.forEach(tree::offer); | for (String key : news.keySet()) { if (news.get(key).equals(entries().get(key))) break; tree.offer(key, news.get(key)); } | every-write-reaches-all-replicas
            seal | .accept(message.number()); | .accept(message.number()); nextNumber = Math.max(nextNumber, message.number()); | a-member-is-heard-after-its-restart
            seal | accepted = new TreeSet<>(); | accepted = new TreeSet<>() { long latest; public boolean add(Long n) { latest = n; return super.add(n); } public Long last() { return latest; } }; | no-message-gets-in-twice
            """)
    void aBugBreaksTheGuaranteeThatItDefeats(String lab, String before, String after, String name) throws Ungradable {
        CheckCatalogue catalogue = CheckCatalogue.of(Labs.of(lab));
        List<CheckInfo> checks = catalogue.guarantees().stream()
                .filter(check -> check.id().equals("guarantee." + name))
                .toList();
        try (LoadedSubject subject = edited(catalogue.lab(), before, after)) {
            assertThat(new Suite(catalogue, SuiteSettings.outcomesOnly())
                            .run(subject, 1, checks, Progress.NONE)
                            .checks())
                    .map(CheckReport::of)
                    .singleElement()
                    .matches(CheckReport::breaksGuarantee);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long number, long timeMillis  | long timeMillis, long number
            String cluster, String origin | String origin, String cluster
            toHexDigits(field.size())     | toHexDigits((long) field.size())
            """)
    void signedBytesInAnotherFormatCostOnlyTheFirstTask(String before, String after) throws Ungradable {
        Lab lab = Labs.of("seal");
        try (LoadedSubject subject = edited(lab, before, after)) {
            GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty());

            assertThat(report.failures()).map(CheckReport::id).isNotEmpty().allMatch(id -> id.startsWith("seal."));
            assertThat(report.passed()).isTrue();
        }
    }

    private LoadedSubject edited(Lab lab, String before, String after) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().base().files());
        assertThat(String.join("", files.values())).containsOnlyOnce(before);
        files.replaceAll((name, source) -> source.replace(before, after));
        return subjects.load(new SubjectSources("the edited reference", lab, files));
    }
}
