package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.mutation.Origin;
import gossipkit.grading.mutation.PitOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tells how to repeat what a report did not run itself. */
public final class Reruns {

    private final InstructorReport report;
    private final KitCommand kit;

    /** @param purpose the words before the command */
    public record Rerun(String purpose, String command) {}

    private Reruns(InstructorReport report, KitCommand kit) {
        this.report = report;
        this.kit = kit;
    }

    /** With the paths of this machine. */
    public static List<Rerun> onTerminal(InstructorReport report, Path out) {
        return new Reruns(report, KitCommand.ON_TERMINAL)
                .list(report.provenance().cache().toString(), out.toString());
    }

    /** Files are read on other machines, so they name no path of this one. */
    public static List<Rerun> inFiles(InstructorReport report) {
        String ofLab = "mutation/" + report.lab();
        String inCheckout = "grading/target/" + ofLab;
        String cache = report.provenance().cache().endsWith(inCheckout) ? inCheckout : ofLab + " in the kit's cache";
        return new Reruns(report, kitInFiles()).list(cache, "report");
    }

    /** The launcher, with a placeholder for the folder of the course if there is one. */
    static KitCommand kitInFiles() {
        KitCommand kit = KitCommand.IN_FILES;
        return ActiveCourse.folder().isEmpty() ? kit : new KitCommand(kit.line("--course", "COURSE"), kit.shell());
    }

    private List<Rerun> list(String cache, String out) {
        List<Rerun> reruns = new ArrayList<>();
        if (!Origin.areAllNow(report.provenance().mutants())) {
            reruns.add(new Rerun("To run the " + report.matrix().kinds() + " again", command("mutants")));
        }
        if (!report.pit().all().stream().map(PitOutcome::origins).allMatch(Origin::areAllNow)) {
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
