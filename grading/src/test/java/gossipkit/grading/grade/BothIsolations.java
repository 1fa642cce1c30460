package gossipkit.grading.grade;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.Isolation;
import gossipkit.grading.check.CheckCatalogue;
import gossipkit.grading.isolation.IsolatedSubjects;
import gossipkit.grading.lab.Item;
import gossipkit.grading.lab.Labs;
import gossipkit.grading.report.GradeReport;
import gossipkit.grading.report.JsonReport;
import gossipkit.grading.subject.CompiledSubject;
import gossipkit.grading.subject.LoadedSubject;
import gossipkit.grading.subject.SubjectFinder;
import gossipkit.grading.subject.SubjectSources;
import gossipkit.grading.subject.Subjects;
import gossipkit.grading.subject.Ungradable;
import gossipkit.grading.suite.SuiteSettings;
import java.util.Optional;
import java.util.TreeMap;

/** Grades a subject as its learner does at home and as a batch does, and demands the same report of both. */
final class BothIsolations implements AutoCloseable {

    private static final long SEED = 7;

    private final Subjects home = new Subjects();
    private final IsolatedSubjects batch = IsolatedSubjects.start(home);

    SubjectSources find(String subject) throws Ungradable {
        return home.find(subject).base();
    }

    /** The reference of a lab, with one text in its main class replaced. */
    SubjectSources referenceBut(String lab, String text, String instead) throws Ungradable {
        SubjectSources reference = find(SubjectFinder.solution(Labs.of(lab)));
        String file = reference.lab().exercise().file();
        TreeMap<String, String> files = new TreeMap<>(reference.files());
        assertThat(files.get(file)).containsOnlyOnce(text);
        files.put(file, files.get(file).replace(text, instead));
        return new SubjectSources(reference.name(), reference.lab(), files);
    }

    GradeReport grade(SubjectSources sources, Optional<String> itemId) throws Ungradable {
        Optional<Item> item = itemId.map(id -> sources.lab().item(id).orElseThrow());
        Grader grader = new Grader(CheckCatalogue.of(sources.lab()), SuiteSettings.explaining());
        CompiledSubject compiled = home.compileTogether(sources);
        try (LoadedSubject here = home.load(compiled);
                LoadedSubject there = batch.load(compiled)) {
            GradeReport report = grader.grade(here, SEED, item);
            assertThat(JsonReport.of(grader.grade(there, SEED, item).withIsolation(Isolation.NONE)))
                    .isEqualTo(JsonReport.of(report));
            return report;
        }
    }

    @Override
    public void close() {
        batch.close();
    }
}
