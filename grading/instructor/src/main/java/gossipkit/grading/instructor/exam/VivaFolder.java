package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The folder of written vivas: the questions, the examiner's copies and the marks, all for one lab. */
public final class VivaFolder {
    private static final String MARKS = "viva.csv";

    /** Has a line for the lab and one for the seed of the questions, or its fingerprint. */
    private static final String RECORD = "private/lab-and-seed";

    private final RecordedFolder files;
    private final Path out;
    private final Lab lab;
    private final Seed seed;

    /** @throws UsageError if the folder cannot be written to, or its questions have another lab or a hidden seed */
    public VivaFolder(Path out, Lab lab, Seed seed, Backups backups) {
        this.out = OutputFolder.ownerOnly(out).path();
        this.files = new RecordedFolder(out, backups);
        this.lab = lab;
        this.seed = seed;
        Path record = out.resolve(RECORD);
        EarlierOutput.claim(files, List.of(RECORD), file -> TextFile.begins(file, "[\\w-]+\n(hidden-\\w+|-?\\d+)\n$"));
        List<String> kept =
                Files.isRegularFile(record) ? TextFile.read(record).lines().toList() : List.of();
        if (kept.isEmpty()) {
            return;
        } else if (kept.size() < 2) {
            throw new UsageError(record + " is damaged: restore it, or name another folder with --out");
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

    /**
     * Learners write their answers on their sheets. So a viva with an edited sheet stays as it is, with its examiner's
     * copy.
     *
     * @return the folders of the vivas that stay
     * @throws UsageError if somebody else's file is in the way; then nothing is written
     */
    public List<String> writeQuestions(Map<String, Viva> byFolder) {
        for (String name : byFolder.keySet()) {
            EarlierOutput.claim(files, List.of(pageOf(name)), List.of(pageOf(name), sheetOf(name)));
            EarlierOutput.claim(
                    files, List.of(answersOf(name)), file -> TextFile.begins(file, "Viva of [^\n]*, with the answers"));
        }
        List<String> filledIn = new ArrayList<>();
        Map<String, String> texts = new TreeMap<>(Map.of(RECORD, lab.id() + "\n" + seed + "\n"));
        byFolder.forEach((name, viva) -> {
            String sheet = VivaText.forLearner(viva);
            if (files.wouldLose(sheetOf(name), sheet)) {
                filledIn.add(name);
            } else {
                texts.put(pageOf(name), viva.html());
                texts.put(sheetOf(name), sheet);
                texts.put(answersOf(name), VivaText.forExaminer(viva));
            }
        });
        OutputFolder.closed(answers());
        files.write(texts);
        return filledIn;
    }

    private static String pageOf(String name) {
        return "learners/" + name + "/viva.html";
    }

    private static String sheetOf(String name) {
        return "learners/" + name + "/viva.txt";
    }

    private static String answersOf(String name) {
        return "private/" + name + ".txt";
    }

    /** @throws UsageError if somebody else's file is in the way */
    public void writeMarks(VivaMarks marks) {
        EarlierOutput.claim(
                files, List.of(MARKS), file -> TextFile.begins(file, "\\W*name\\W+right\\W+passed\\W+remark"));
        files.write(MARKS, marks.csv());
    }
}
