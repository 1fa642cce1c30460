package gossipkit.grading.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.ReportMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the learner's own class got the last time, in each lab.
 *
 * @param file where that is kept
 */
record LastScores(Path file) {

    /** Those of that kit. */
    static LastScores of(KitFolder kit) {
        return new LastScores(kit.cache().resolve("scores.properties"));
    }

    /** The last score in that lab, if there is one. */
    Optional<String> find(Lab lab) {
        return Optional.ofNullable(all().getProperty(lab.id()));
    }

    /** Remembers a grade of the whole lab. */
    void add(GradeReport report) {
        add(report.lab(), ReportMark.scoreOf(report), ReportMark.points(report).orElseThrow(), report.passed());
    }

    /** Remembers a grade of the tests in a tests-only lab. */
    void add(Lab lab, Score score) {
        Mark mark = MarkingScheme.markOf(lab, score);
        add(lab, score, mark.points(), mark.passed());
    }

    private void add(Lab lab, Score score, Points mark, boolean passed) {
        Properties scores = all();
        String ofMark = mark.equals(score.points()) ? "" : ", mark " + mark;
        scores.setProperty(lab.id(), score.points() + " of " + score.maxPoints() + ofMark + (passed ? ", passed" : ""));
        try {
            OutputFolder.writeFile(
                    file,
                    new TreeMap<>(scores)
                            .entrySet().stream()
                                    .map(line -> line.getKey() + "=" + line.getValue() + "\n")
                                    .collect(Collectors.joining()));
        } catch (UsageError nobodyMayWriteHere) {
            // The grade is what was asked for. It counts without being remembered.
        }
    }

    private Properties all() {
        try {
            return Resource.properties(Files.readString(file));
        } catch (IOException noneYet) {
            return new Properties();
        }
    }
}
