package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CourseSettings;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Sets the pass mark of a lab in which learners write only tests: halfway between 100 and what <i>bare calls</i> earn,
 * that is, tests which call the code and check nothing.
 */
public record TestsOnlyPassMark(CourseFolder course, Estimator estimator) {

    /** The pass mark that an import last wrote. Any other in lab.yaml is the teacher's. */
    private static final String WRITTEN = "writtenPassMark";

    private static final String PASS_MARK = "passMark";

    /** Estimates the points of bare calls in the only lab of a course. That needs the lab on a class path. */
    public interface Estimator {
        int bareCallPoints(CourseFolder course) throws IOException;
    }

    /**
     * Writes the pass mark into the unfinished lab in that folder, unless the teacher has set one.
     *
     * @return a line for the summary
     * @throws UsageError if no pass mark can fail bare calls
     */
    String write(Lab lab, LabYaml yaml, Path folder) throws IOException {
        int bareCalls = estimate(lab, folder);
        List<String> written = yaml.imported().texts(WRITTEN);
        boolean isTeachers = !yaml.card()
                .texts(PASS_MARK)
                .equals(written.isEmpty() ? LabYamlEditor.of(LabYaml.EMPTY).texts(PASS_MARK) : written);
        if (!isTeachers) {
            if (bareCalls == PointShares.ALL && !isSetByCourse(lab)) {
                throw new UsageError("tests that check nothing would get 100 points, since each mutant that counts"
                        + " throws, loops or returns null. Add tests of yours that check results. To write further"
                        + " mutants instead, first set a passMark for " + lab + " in " + course.settings());
            }
            int passMark = (PointShares.ALL + bareCalls + 1) / 2;
            yaml.card().put(PASS_MARK, passMark);
            yaml.imported().put(WRITTEN, passMark);
            Files.writeString(folder.resolve("lab.yaml"), yaml.card().text());
        }
        return ImportSummary.note(
                "Pass mark",
                yaml.card().texts(PASS_MARK).get(0) + " in lab.yaml" + (isTeachers ? ", as you have set it" : "")
                        + ". Tests that check nothing kill an estimated " + bareCalls + " % of the generated mutants");
    }

    private boolean isSetByCourse(Lab lab) {
        Path file = course.settings();
        return Files.exists(file) && CourseSettings.setsPassMark(file.toString(), TextFile.read(file), lab.id());
    }

    /** Leaves out the teacher's mutants: they may fit a changed reference only after the update. */
    private int estimate(Lab lab, Path folder) throws IOException {
        try (TemporaryFolder root = TemporaryFolder.create("course")) {
            CourseFolder alone = new CourseFolder(root.path());
            Files.writeString(alone.settings(), "java: " + lab.java().number());
            Path copy = alone.labs().resolve(lab.id());
            CodeSources.write(CodeSources.contents(folder, path -> !path.startsWith("mutants/")), copy);
            CodeSources.write(GeneratedMutants.filesIn(folder), copy.resolve("mutants"));
            Path checks = course.checks().resolve(lab.id());
            if (Files.isDirectory(checks)) {
                CodeSources.write(
                        CodeSources.contents(checks, path -> true),
                        alone.checks().resolve(lab.id()));
            }
            return estimator.bareCallPoints(alone);
        }
    }
}
