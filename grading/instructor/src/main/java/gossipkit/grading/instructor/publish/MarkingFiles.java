package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.MoreCommands;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.instructor.autograder.MarkCommand;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The files that an autograder package needs, beside the learners' grader, to compute a mark. */
record MarkingFiles(KitFolder kit, Lab lab) {

    /** The jar with {@link MarkCommand}. To keep packages small, it has whole modules only if tests are graded. */
    static byte[] commandJar(boolean withTests) throws IOException {
        Pattern wanted = Pattern.compile(
                withTests ? "gossipkit/.*\\.class" : ".*/(autograder/.*|guard/.*|gradebook/.*)\\.class");
        SortedMap<String, byte[]> entries = new TreeMap<>();
        for (Class<?> ofModule : List.of(MarkCommand.class, Gradebook.class, MutantRun.class)) {
            entries.putAll(CodeSources.contents(CodeSources.of(ofModule), wanted.asMatchPredicate()));
        }
        entries.put(
                "META-INF/services/" + MoreCommands.class.getName(),
                MarkCommand.class.getName().getBytes(StandardCharsets.UTF_8));
        return JarBytes.of(entries);
    }

    /**
     * The reference, the variants and the mutants of the lab, by path from the root of the package's kit.
     *
     * @throws UsageError if the lab has no mutants
     */
    SortedMap<String, byte[]> secretsForTests() throws IOException {
        List<KnownMutant> mutants = new OwnTestsGrader(kit, lab).mutants();
        SortedMap<String, byte[]> files = new TreeMap<>(Map.of("grading/lib/mutants.jar", mutantsJar(mutants)));
        files.put(
                PathOrder.nameIn(kit.root(), kit.citedRules()),
                CourseLab.citedRules(mutants).getBytes(StandardCharsets.UTF_8));
        files.put(PathOrder.nameIn(kit.root(), kit.kills()), PortableFiles.read(kit.kills()));
        addAll(kit.solution(lab), "solution/src/main/java/gossipkit/solution/" + lab, files);
        for (String variant : Samples.namesOfVariants(lab, kit)) {
            addAll(kit.variants(lab).resolve(variant), "mutants/variants/" + lab + "/" + variant, files);
        }
        if (mutants.stream().anyMatch(KnownMutant::isPublishedSolution)) {
            addAll(kit.ownSolution(lab.id()), PathOrder.nameIn(kit.root(), kit.publishedInPackage(lab)), files);
        }
        return files;
    }

    /** A package has no course folder, so a course's own lab gets the paths of a built-in lab. */
    private static void addAll(Path folder, String place, Map<String, byte[]> files) throws IOException {
        for (Path file : CourseFolder.files(folder)) {
            files.put(place + "/" + PathOrder.nameIn(folder, file), PortableFiles.read(file));
        }
    }

    private byte[] mutantsJar(List<KnownMutant> mutants) throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        for (Path code : new KnownMutants(kit).module().codeSources()) {
            entries.putAll(CodeSources.contents(code, path -> path.matches(".*\\.class|META-INF/services/.*")));
        }
        for (KnownMutant mutant : mutants) {
            if (!mutant.isPublishedSolution()) {
                entries.put(
                        "gossipkit/mutants/" + lab + "/" + mutant.id() + ".diff", PortableFiles.read(kit.diff(mutant)));
            }
        }
        return JarBytes.of(entries);
    }
}
