package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.ResultOrigin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the commands that recompute the results which a mutation report took from a record or the cache. */
public final class Reruns {

    private final InstructorReport report;
    private final KitCommand kit;

    /** A command with the words that introduce it, such as "To run PIT again". */
    public record Rerun(String purpose, String command) {}

    private Reruns(InstructorReport report, KitCommand kit) {
        this.report = report;
        this.kit = kit;
    }

    /** The commands for the terminal, with the paths of this machine. */
    public static List<Rerun> onTerminal(InstructorReport report, Path out) {
        return new Reruns(report, KitCommand.ON_TERMINAL)
                .list(report.provenance().cache().toString(), out.toString());
    }

    /** The commands for report files. They name no local path, since the files are read on other machines. */
    public static List<Rerun> inFiles(InstructorReport report) {
        String ofLab = "mutation/" + report.lab();
        String inCheckout = "grading/target/" + ofLab;
        String cache = report.provenance().cache().endsWith(inCheckout) ? inCheckout : ofLab + " in the kit's cache";
        return new Reruns(report, kitInFiles()).list(cache, "report");
    }

    /** The launcher, with a placeholder for the folder of the course if there is one. */
    public static KitCommand kitInFiles() {
        return ActiveCourse.folder().isEmpty() ? KitCommand.IN_FILES : KitCommand.IN_FILES.withCourse("COURSE");
    }

    private List<Rerun> list(String cache, String out) {
        List<Rerun> reruns = new ArrayList<>();
        if (!ResultOrigin.areAllNow(report.provenance().mutants())) {
            reruns.add(new Rerun("To run the " + report.matrix().kinds() + " again", command("mutants")));
        }
        if (!report.pit().all().stream().map(PitOutcome::origins).allMatch(ResultOrigin::areAllNow)) {
            reruns.add(new Rerun(
                    "To run PIT again, delete " + cache + ", then", command("report", "--with-pit", "--out", out)));
        }
        return reruns;
    }

    private String command(String name, String... options) {
        List<Object> words = new ArrayList<>(List.of(name, "--lab", report.lab()));
        words.addAll(report.matrix().seedOptions());
        words.addAll(List.of(options));
        return kit.line(words.toArray());
    }
}
