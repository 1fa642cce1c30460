package gossipkit.grading.importer;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.grade.ReferenceCheck;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    /** Describes each test that fails in the sandbox. */
    List<String> losses() throws Ungradable {
        CompiledSubject code =
                new Subjects().compile(new SubjectSources("ada", lab, new TreeMap<>(Map.of("Work.java", work))));
        try (CheckSandbox sandbox = new CheckSandbox(lab)) {
            return sandbox.failures(code, CheckCatalogue.of(lab)).stream()
                    .map(ReferenceCheck.Loss::text)
                    .toList();
        }
    }
}
