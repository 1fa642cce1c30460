package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.JsonReport;
import java.util.Optional;
import java.util.TreeMap;

/** Grades a subject as its learner does at home and as a batch does, and demands the same report of both. */
final class BothIsolations implements AutoCloseable {

    private static final long SEED = 7;

    private final Subjects home = new Subjects();
    private final IsolatedSubjects batch = IsolatedSubjects.start();

    SubjectSources find(String subject) throws Ungradable {
        return home.find(subject).base();
    }

    /** The reference of a lab, with one text in its main class replaced. */
    SubjectSources referenceBut(String lab, String text, String instead) throws Ungradable {
        SubjectSources reference = find(Subject.Reference.argumentFor(Labs.of(lab)));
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
        try (LoadedSubject here = LoadedSubject.from(new SubjectOrigin(sources, compiled, home::load));
                LoadedSubject there = LoadedSubject.from(new SubjectOrigin(sources, compiled, batch::load))) {
            GradeReport report = grader.grade(here, SEED, item);
            GradeReport isolated = grader.grade(there, SEED, item).withIsolation(Isolation.NONE);
            assertThat(JsonReport.of(isolated)).isEqualTo(JsonReport.of(report));
            assertThat(isolated.allFailures()).isEqualTo(report.allFailures());
            assertThat(isolated.guarantees()).isEqualTo(report.guarantees());
            return report;
        }
    }

    @Override
    public void close() {
        batch.close();
    }
}
