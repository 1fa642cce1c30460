package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.OwnFiles;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The folder of written vivas: the questions, the examiner's copies and the marks, all for one lab. */
public final class VivaFolder {
    private static final String MARKS = "viva.csv";

    /** Has a line for the lab and one for the seed of the questions, or its fingerprint. */
    private static final String RECORD = "lab-and-seed";

    private final Path out;
    private final Lab lab;
    private final Seed seed;

    /** @throws UsageError if the folder cannot be written to, or its questions have another lab or a hidden seed */
    public VivaFolder(Path out, Lab lab, Seed seed) {
        this.out = OutputFolder.ownerOnly(out).path();
        this.lab = lab;
        this.seed = seed;
        Path record = answers().resolve(RECORD);
        OwnFiles.require(record, file -> OwnFiles.begins(file, "[\\w-]+\n(hidden-\\w+|-?\\d+)\n$"));
        List<String> kept =
                Files.isRegularFile(record) ? TextFile.read(record).lines().toList() : List.of();
        if (kept.isEmpty()) {
            return;
        } else if (!kept.get(0).equals(lab.id())) {
            throw new UsageError(out + " has the vivas of the lab " + kept.get(0) + ": name another folder with --out");
        } else if (kept.get(1).startsWith("hidden") && !kept.get(1).equals(seed.toString())) {
            throw new UsageError("the vivas in " + out + " have a hidden seed: give that one with --hidden-seed FILE,"
                    + " or name another folder with --out");
        }
    }

    /** Where each learner has a folder. */
    public Path learners() {
        return out.resolve("learners");
    }

    /** Where the examiner's copies are. */
    public Path answers() {
        return out.resolve("private");
    }

    /** @throws UsageError if somebody else's file is in the way; then nothing is written */
    public void writeQuestions(Map<String, Viva> byFolder) {
        for (String name : byFolder.keySet()) {
            OwnFiles.require(learners().resolve(name), Files::isDirectory);
            OwnFiles.require(learners().resolve(name), List.of("viva.html"), List.of("viva.html", "viva.txt"));
            OwnFiles.require(
                    answers().resolve(name + ".txt"),
                    file -> OwnFiles.begins(file, "Viva of [^\n]*, with the answers"));
        }
        OutputFolder closed = new OutputFolder(OutputFolder.closed(answers()));
        closed.write(RECORD, lab.id() + "\n" + seed + "\n");
        byFolder.forEach((name, viva) -> {
            OutputFolder own = new OutputFolder(learners().resolve(name));
            own.write("viva.html", viva.html());
            own.write("viva.txt", VivaText.forLearner(viva));
            closed.write(name + ".txt", VivaText.forExaminer(viva));
        });
    }

    /** @throws UsageError if somebody else's file is in the way */
    public void writeMarks(VivaMarks marks) {
        OwnFiles.require(out.resolve(MARKS), file -> OwnFiles.begins(file, "\\W*name\\W+right\\W+passed\\W+remark"));
        new OutputFolder(out).write(MARKS, marks.csv());
    }
}
