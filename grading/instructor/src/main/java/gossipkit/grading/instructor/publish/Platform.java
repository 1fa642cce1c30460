package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.platform.MarkCoverage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Where a course can let the kit grade. */
public enum Platform {
    /** An autograder, to be uploaded. */
    GRADESCOPE(
            List.of(),
            new RuntimeZip(
                    "autograder.zip",
                    "kit",
                    List.of(
                            new Placed("gradescope/setup.sh", "setup.sh"),
                            new Placed("gradescope/run_autograder", "run_autograder")))),
    /** The bundle of an assignment. Anybody can fetch it, so it has only what learners have anyway. */
    CLASSROOM50(
            List.of(
                    new Placed("classroom50/autograder.py", "autograder.py"),
                    new Placed("classroom50/runtime.json", "runtime.json")),
            new RuntimeZip("gossip-kit.zip", "gossip-kit", List.of())),

    /** A workflow for learners' repositories, with the report as the summary of its job. */
    GITHUB(List.of(new Placed("github/grade.yml", ".github/workflows/grade.yml"))),
    /** A pipeline for learners' repositories. */
    GITLAB(List.of(new Placed("gitlab/gitlab-ci.yml", ".gitlab-ci.yml"))),
    /** Two scripts for Moodle's Virtual Programming Lab, and the kit for its jail server. */
    VPL(
            List.of(new Placed("vpl/vpl_run.sh", "vpl_run.sh"), new Placed("vpl/vpl_evaluate.sh", "vpl_evaluate.sh")),
            new RuntimeZip("gossip-kit.zip", "gossip-kit", List.of())),
    /** The kit with one script, for whatever can start a program. */
    SHELL(List.of(), new RuntimeZip("gossip-kit.zip", "gossip-kit", List.of()));

    private final List<Placed> files;
    private final Optional<RuntimeZip> zip;

    Platform(List<Placed> files) {
        this.files = files;
        this.zip = Optional.empty();
    }

    Platform(List<Placed> files, RuntimeZip zip) {
        this.files = files;
        this.zip = Optional.of(zip);
    }

    /** As it is written on the command line. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws UsageError if no platform has that id */
    public static Platform of(String id) {
        List<String> ids = Stream.of(values()).map(Platform::id).toList();
        if (!ids.contains(id)) {
            throw new UsageError("no such platform: " + id + "; choose from " + String.join(", ", ids));
        }
        return values()[ids.indexOf(id)];
    }

    /** Whether it runs the grader of the learner's own repository. */
    public boolean isWorkflow() {
        return zip.isEmpty();
    }

    /** Whether learners can read its grader. On VPL's jail server, the programs of every activity can. */
    public boolean isPublic() {
        return this != GRADESCOPE && this != SHELL;
    }

    /** Whether the platform keeps a score for each learner. */
    private boolean computesMark() {
        return !isWorkflow() && this != SHELL;
    }

    /** How much of that lab's final mark it computes. */
    public MarkCoverage coverage(Lab lab) {
        boolean trusted = this == GRADESCOPE;
        return new MarkCoverage(
                lab.terms(), lab.isTestsOnly() || trusted && lab.terms().parts().containsKey("tests"), trusted);
    }

    /**
     * Writes what it needs into a folder.
     *
     * @param lab what is graded there
     * @param only the lab to which a workflow is limited
     * @param hiddenSeed the secret to grade with, for a platform that is not public
     * @return the files, as paths from there
     * @throws UsageError if that folder cannot be written to, has somebody else's file in the way, or the files are too large
     */
    public List<String> write(
            KitFolder kit, RecordedFolder folder, Lab lab, Optional<String> only, Optional<String> hiddenSeed) {
        Path out = folder.path();
        files.forEach(placed -> requireReplaceable(out.resolve(placed.path())));
        zip.ifPresent(one -> EarlierOutput.claim(folder, List.of(one.name()), one::recognises));
        if (!isPublic()) {
            OutputFolder.ownerOnly(out);
        }
        // The zip comes first: if it is refused, nothing is written.
        zip.ifPresent(one -> folder.write(one.name(), file -> writeZip(file, kit, lab, hiddenSeed)));
        writeFiles(out, lab, only);
        return Stream.concat(files.stream().map(Placed::path), zip.map(RuntimeZip::name).stream())
                .toList();
    }

    private static void requireReplaceable(Path file) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !(Files.isRegularFile(file) && Placed.recognises(file))) {
            throw new UsageError("nothing written: " + file
                    + " is not from the kit, or was edited. Rename it, run this command again, and"
                    + " then copy what you need into the new file");
        }
    }

    /** Writes all but the zip. */
    public void writeFiles(Path out, Lab lab) {
        writeFiles(out, lab, Optional.empty());
    }

    /** Fits a handout's unedited workflows to its labs, and returns their paths. */
    static List<String> renewWorkflows(Path handout) {
        List<String> renewed = new ArrayList<>();
        for (Platform platform : List.of(GITHUB, GITLAB)) {
            String path = platform.files.get(0).path();
            Path file = handout.resolve(path);
            if (Files.isRegularFile(file) && Placed.matchesOwnChecksum(file)) {
                platform.writeFiles(handout, Labs.flagship(), Placed.onlyLabOf(file));
                renewed.add(path);
            }
        }
        return renewed;
    }

    private void writeFiles(Path out, Lab lab, Optional<String> only) {
        GradedLabs target = GradedLabs.ofHandout(out)
                .filter(any -> isWorkflow())
                .orElse(GradedLabs.of(lab))
                .limitedTo(only);
        for (Placed placed : files) {
            Path file = out.resolve(placed.path());
            String text = placed.text(lab, target);
            OutputFolder.writeFile(file, text);
            if (Placed.isScript(text)) {
                file.toFile().setExecutable(true, false);
            }
        }
    }

    private void writeZip(Path file, KitFolder kit, Lab lab, Optional<String> hiddenSeed) throws IOException {
        BuiltGrader.Use use = isPublic() ? BuiltGrader.Use.PUBLIC_PACKAGE : BuiltGrader.Use.PRIVATE_PACKAGE;
        // Each grader of a tests-only lab has its mutants already.
        boolean withTests = coverage(lab).tests() && !lab.isTestsOnly();
        SortedMap<String, byte[]> jars = new BuiltGrader(
                        kit, List.of(lab), withTests ? BuiltGrader.Use.PACKAGE_FOR_TESTS : use)
                .uncompressedJars();
        if (computesMark()) {
            jars.put("marking.jar", MarkingFiles.commandJar(withTests));
        }
        SortedMap<String, byte[]> secrets = withTests ? new MarkingFiles(kit, lab).secretsForTests() : new TreeMap<>();
        hiddenSeed.ifPresent(seed -> secrets.put("hidden-seed", seed.getBytes(StandardCharsets.UTF_8)));
        if (this == CLASSROOM50) {
            new Classroom50Bundle(zip.orElseThrow(), Classroom50Bundle.BYTES_MAX).write(file, jars, lab);
        } else {
            zip.orElseThrow().write(file, jars, lab, secrets);
        }
        if (!isPublic()) {
            file.toFile().setReadable(false, false);
            file.toFile().setReadable(true, true);
        }
    }
}
