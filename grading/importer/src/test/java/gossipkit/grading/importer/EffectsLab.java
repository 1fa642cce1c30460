package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** A project in which learners write the class Work. It grades each submission here and in the sandbox. */
final class EffectsLab implements AutoCloseable {

    static final String IMPORTS =
            "import java.io.*; import java.nio.file.*; import java.util.*; import java.util.function.*; ";

    private static final String TEST_IMPORTS = "import org.junit.jupiter.api.*; import org.junit.jupiter.api.io.*; "
            + "import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*; "
            + "import static org.assertj.core.api.Assertions.*; ";

    private static final String CARD = """
            id: work
            title: Work
            passMark: 50
            exercise:
              class: Work
              imported:
                files: {learner: [Work.java], tests: [.], private: [%s]}
                resources: [%s]
                libraries: [%s]
              items:
                work: {class: [%s], category: Core, points: 100}
            """;

    private final Subjects subjects = new Subjects();
    private final CheckCatalogue checks;
    private final CheckSandbox sandbox;
    private final LinkedSubject.Sandbox process;

    /** @param files of the project. The folder secret is private, and res has resources. Submissions may call lib/tools.jar */
    EffectsLab(Path folder, Map<String, String> files) throws IOException {
        List<String> tests = new ArrayList<>();
        for (String name : new TreeSet<>(files.keySet())) {
            Path file = folder.resolve("project").resolve(name);
            Files.createDirectories(file.getParent());
            String imports = name.endsWith("Test.java") ? IMPORTS + TEST_IMPORTS : IMPORTS;
            Files.writeString(file, (name.endsWith(".java") ? imports : "") + files.get(name));
            if (name.endsWith("Test.java")) {
                tests.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        UnaryOperator<String> ifThere = path -> Files.exists(folder.resolve(path)) ? path.split("/")[1] : "";
        Files.writeString(
                folder.resolve("lab.yaml"),
                CARD.formatted(
                        ifThere.apply("project/secret"),
                        ifThere.apply("project/res"),
                        ifThere.apply("lib/tools.jar"),
                        String.join(", ", tests)));
        checks = CheckCatalogue.of(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT));
        sandbox = new CheckSandbox(checks.lab());
        process = sandbox.open(new Budget());
    }

    /** Why the submission was not graded, or else a line for each check that has not passed. */
    String failures(String code) throws Ungradable {
        CompiledSubject compiled = subjects.compile(
                new SubjectSources("ada", checks.lab(), new TreeMap<>(Map.of("Work.java", IMPORTS + code))));
        String here = failures(new LinkedSubject(compiled, Optional.empty()));
        assertThat(failures(new LinkedSubject(compiled, Optional.of(process))))
                .as("in the sandbox")
                .isEqualTo(here);
        return here;
    }

    private String failures(LinkedSubject subject) {
        Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());
        return SampleExercise.failures(
                grader.grade(new LoadedSubject("ada", checks.lab(), subject), 1, Optional.empty()));
    }

    @Override
    public void close() {
        process.close();
        sandbox.close();
    }
}
