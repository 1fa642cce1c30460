package gossipkit.grading.importer;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An imported lab of one task, whose class {@code Tests} tests the submission {@code Work}. */
record TimedLab(Lab lab, String work) {

    private static final String CARD = """
            id: work
            title: Work
            passMark: 50
            exercise:
              class: Work
              imported:
                files: {learner: [Work.java], tests: [Tests.java]}
                strictLimits: false
              items:
                work: {class: Tests, category: Core, points: 100}
            """;

    static TimedLab of(Path folder, String work, String tests) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Work.java"), work);
        OutputFolder.writeFile(folder.resolve("project/Tests.java"), tests);
        return new TimedLab(ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT), work);
    }

    private SubjectSources submission() {
        return new SubjectSources("ada", lab, new TreeMap<>(Map.of("Work.java", work)));
    }

    /** The outcome of each test in a local grade, which has no sandbox, in the order of their names. */
    List<Outcome> localOutcomes() throws Ungradable {
        try (LoadedSubject subject = new Subjects().load(submission())) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty())
                    .allChecks()
                    .map(CheckReport::outcome)
                    .toList();
        }
    }

    /** Describes each test that fails in the sandbox. */
    List<String> losses() throws Ungradable {
        CompiledSubject code = new Subjects().compile(submission());
        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            return sandbox.failures(code, CheckCatalogue.of(lab)).stream()
                    .map(ReferenceCheck.Loss::text)
                    .toList();
        }
    }
}
