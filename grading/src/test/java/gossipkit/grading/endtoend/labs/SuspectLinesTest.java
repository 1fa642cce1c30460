package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.ChecksummedJson;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.JsonReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A report guesses which lines cause its first failure. */
@Tag("ci")
class SuspectLinesTest {

    private static final Lab LAB = Labs.of("versions");
    private static final Subjects SUBJECTS = new Subjects();
    private static final Grader GRADER = new Grader(CheckCatalogue.of(LAB), SuiteSettings.explaining());
    private static final String HELPER = "Events.java";
    private static final String RIGHT = "return event.number() <= events.upTo(event.replica());";
    private static final String WRONG =
            "return event.number() <= events.upTo(event.replica()) && event.number() != 2; // <script>\u001b";

    private static SubjectSources slip;
    private static Place wrongLine;
    private static GradeReport report;

    @BeforeAll
    static void gradeASlipInAHelper() throws Ungradable {
        TreeMap<String, String> files =
                new TreeMap<>(SUBJECTS.reference(LAB).sources().files());
        assertThat(files.get(HELPER)).containsOnlyOnce(RIGHT);
        files.put(HELPER, files.get(HELPER).replace(RIGHT, WRONG));
        slip = new SubjectSources("ada", LAB, files);
        wrongLine = new Place(
                HELPER, files.get(HELPER).lines().map(String::strip).toList().indexOf(WRONG) + 1);
        report = grade(SUBJECTS.load(slip));
    }

    @Test
    void theWrongLineIsAmongThem() {
        assertThat(report.diagnosis().suspects().lines()).contains(wrongLine).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void theyAreGroupedUnderTheirMethods() {
        assertThat(report.diagnosis().suspects().byMethod().get("Events.covers()"))
                .contains(wrongLine);
        assertThat(ReportFiles.of(report, "versions", 2).get("report.txt"))
                .containsOnlyOnce("in Events.covers()")
                .containsSubsequence("in Events.covers()", wrongLine.toString());
    }

    @Test
    void aCachedGradeWithoutMethodsGroupsThemByFile() throws Exception {
        String cached = WireText.of(report).replaceAll("\"methods\":\\[[^]]*],", "");

        assertThat(readCached(cached).diagnosis().suspects().byMethod())
                .containsOnlyKeys(report.diagnosis().suspects().lines().stream()
                        .map(Place::file)
                        .toList())
                .hasEntrySatisfying(HELPER, lines -> assertThat(lines).contains(wrongLine));
    }

    @Test
    void theyAreTheSameAtHomeAndInTheSandbox() throws Ungradable {
        try (BothIsolations both = new BothIsolations()) {
            assertThat(both.grade(slip, Optional.of("merge"))
                            .diagnosis()
                            .suspects()
                            .lines())
                    .isNotEmpty();
        }
    }

    @Test
    void peopleSeeThemFromTheSecondHintOnAndProgramsAlways() {
        Map<String, String> first = ReportFiles.of(report, "versions", 1);
        Map<String, String> second = ReportFiles.of(report, "versions", 2);

        assertThat(first.get("report.txt") + first.get("report.html")).doesNotContain(wrongLine.toString(), "a guess");
        assertThat(second.get("report.txt")).contains("a guess", wrongLine + "  return event.number() <=");
        assertThat(second.get("report.html")).contains("a guess", "<mark>        return event.number() &lt;=");
        assertThat(first.get("report.json").replaceAll("\\s", ""))
                .contains("{\"file\":\"Events.java\",\"line\":" + wrongLine.line() + ",\"method\":\"Events.");
    }

    @Test
    void theSourceStaysText() {
        Map<String, String> files = ReportFiles.of(report, "versions", 2);

        assertThat(files.get("report.html")).contains("// &lt;script&gt;?").doesNotContain("// <script>");
        assertThat(files.values()).noneMatch(text -> text.contains("\u001b"));
    }

    @Test
    void theCodeOfAMutantIsNotShown() throws Ungradable {
        Suspects suspects =
                grade(SUBJECTS.load(slip.named("mutant:two"))).diagnosis().suspects();

        assertThat(suspects.lines()).isEqualTo(report.diagnosis().suspects().lines());
        assertThat(suspects.source()).isEmpty();
    }

    @Test
    void hiddenChecksNeitherFailNorPassForThem() throws Ungradable {
        List<Class<?>> shown = new ArrayList<>(CheckCatalogue.shownClasses(LAB));
        List<Class<?>> hidden = shown.stream()
                .filter(type -> type.getSimpleName().matches("(Compare|Overwrite|Conflict)Checks"))
                .toList();
        shown.removeAll(hidden);

        GradeReport with = grade(new CheckCatalogue(LAB, shown, hidden));
        GradeReport without = grade(new CheckCatalogue(LAB, shown, List.of()));

        assertThat(with.failures()).anyMatch(check -> check.hidden());
        assertThat(with.diagnosis().suspects())
                .isEqualTo(without.diagnosis().suspects())
                .isNotEqualTo(Suspects.NONE);
    }

    @Test
    void aCopyThatCannotStartCostsNothingButThem() throws Ungradable {
        GradeReport without = grade(withoutCopy(slip, new GraderFault("no process")));

        assertThat(JsonReport.tree(without).get("suspects")).isEmpty();
        assertThat(JsonReport.tree(without).without("suspects").toString())
                .isEqualTo(JsonReport.tree(report).without("suspects").toString());
    }

    @Test
    void neitherARightClassNorTheStarterIsCopied() throws Ungradable {
        for (SubjectSources sources :
                List.of(SUBJECTS.reference(LAB).sources(), SUBJECTS.starter(LAB).sources())) {
            GradeReport graded = grade(withoutCopy(sources, new IllegalStateException("a copy was loaded")));

            assertThat(graded.diagnosis().suspects()).isEqualTo(Suspects.NONE);
        }
    }

    @Test
    void aKeptGradeKeepsThemAndAnOlderOneHasNone() throws Exception {
        String kept = WireText.of(report);
        String older = kept.replace(
                        ",\"suspects\":" + WireText.of(report.diagnosis().suspects()), "")
                .replace(",\"suspects\":" + WireText.of(Suspects.NONE), "");

        assertThat(WireText.read(kept, GradeReport.class).diagnosis().suspects())
                .isEqualTo(report.diagnosis().suspects());
        assertThat(older).doesNotContain("\"suspects\"");
        assertThat(readCached(older).diagnosis().suspects()).isEqualTo(Suspects.NONE);
    }

    private static GradeReport readCached(String json) {
        String fields = json.substring(1);
        String checksum = new Sha256().addPart("name").addPart(fields).hex();
        return ChecksummedJson.read("name", "{\"sha256\":\"" + checksum + "\"," + fields, GradeReport.class)
                .orElseThrow();
    }

    private static LoadedSubject withoutCopy(SubjectSources sources, RuntimeException thrown) throws Ungradable {
        CompiledSubject compiled = SUBJECTS.compile(sources);
        return LoadedSubject.from(new SubjectOrigin(sources, compiled, classes -> {
            if (classes != compiled) {
                throw thrown;
            }
            return SUBJECTS.load(classes);
        }));
    }

    private static GradeReport grade(CheckCatalogue checks) throws Ungradable {
        return new Grader(checks, SuiteSettings.explaining()).grade(SUBJECTS.load(slip), 1, Optional.empty());
    }

    private static GradeReport grade(LoadedSubject subject) {
        return GRADER.grade(subject, 1, Optional.empty());
    }
}
