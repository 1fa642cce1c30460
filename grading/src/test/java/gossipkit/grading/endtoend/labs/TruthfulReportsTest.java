package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.mutation.Contradictions;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/** No report has {@link Contradictions}. {@code -Dlab=LAB} chooses a lab. */
@Tag("exhaustive")
class TruthfulReportsTest {

    private final Subjects subjects = new Subjects();

    /** {@code FailureRecordsOfKitTest} reads the reports of all labs, since it grades every mutant anyway. */
    @Test
    @Tag("weekly")
    void ofTheKnownMistakesOfOneLab() throws Ungradable {
        Lab lab = Labs.of(System.getProperty("lab", "versions"));
        List<CompiledSubject> mistakes = new ArrayList<>();
        for (KnownMutant mutant : KnownMutants.of(lab, subjects.mutants().list())) {
            mistakes.add(subjects.compile(subjects.find(mutant.argument())));
        }

        assertThat(contradictions(lab, mistakes)).isEmpty();
    }

    /** Nobody chose these mistakes, so no check was written with them in mind. */
    @Test
    @Tag("weekly")
    void ofTheMutantsThatPitMakesOfAVariant() throws Ungradable {
        Lab lab = Labs.of(System.getProperty("lab", "sets"));
        CompiledSubject variant =
                subjects.compile(Samples.right(lab, subjects.kit()).get(1));
        ClassByteArraySource others = ClassloaderByteArraySource.fromContext();
        Mutater pit = new GregorMutater(
                name -> Optional.ofNullable(variant.classes().get(name.replace('/', '.')))
                        .or(() -> others.getBytes(name)),
                method -> true,
                Mutator.newDefaults());
        List<CompiledSubject> mutants = new ArrayList<>();
        for (String name : variant.classes().keySet()) {
            for (MutationDetails mutation : pit.findMutations(ClassName.fromString(name))) {
                SortedMap<String, byte[]> classes = new TreeMap<>(variant.classes());
                classes.put(name, pit.getMutation(mutation.getId()).getBytes());
                String title = name + ":" + mutation.getLineNumber() + " " + mutation.getDescription();
                mutants.add(new CompiledSubject(title, lab, variant.packageName(), classes));
            }
        }

        assertThat(contradictions(lab, mutants)).isEmpty();
    }

    private List<String> contradictions(Lab lab, List<CompiledSubject> mistakes) throws Ungradable {
        assertThat(mistakes).isNotEmpty();
        Grader grader = new Grader(CheckCatalogue.of(lab), SuiteSettings.explaining());
        List<String> found = new ArrayList<>();
        for (CompiledSubject mistake : mistakes) {
            found.addAll(Contradictions.in(grader.grade(subjects.load(mistake), 1, Optional.empty())));
        }
        return found;
    }
}
