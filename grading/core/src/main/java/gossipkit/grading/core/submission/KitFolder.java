package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.TestListingLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder that holds the kit: a checkout, the unpacked package, or a handout.
 *
 * @param root the folder with {@code exercise} and {@code grading} in it
 */
public record KitFolder(Path root) {

    /** The page of a handout that explains how a teacher's project is graded. */
    public static final String GRADING_PAGE = "grading/README.md";

    /** The name of a handout's own pom, if a teacher's project has {@code pom.xml}. */
    public static final String POM_BESIDE_PROJECT = "labs.xml";

    /**
     * The folder that the launcher names, or else the nearest one around the working directory, or around the
     * kit's own jars.
     *
     * @throws UsageError if none is a kit
     */
    public static KitFolder find() {
        String home = System.getProperty(InheritedSettings.HOME);
        return home != null ? at(Path.of(home)) : around(Path.of("").toAbsolutePath(), CodeSources.of(KitFolder.class));
    }

    /**
     * The nearest kit at or above the first of those paths that has one.
     *
     * @throws UsageError if there is none
     */
    static KitFolder around(Path... starts) {
        for (Path start : starts) {
            for (Path folder = start; folder != null; folder = folder.getParent()) {
                if (isKit(folder)) {
                    return new KitFolder(folder);
                }
            }
        }
        throw new UsageError(starts[0] + " is not inside the kit: no folder around it holds exercise/ and grading/."
                + " Run the script kit of the unpacked zip, or " + KitCommand.SCRIPT + " of a checkout or a handout");
    }

    private static KitFolder at(Path root) {
        if (!isKit(root)) {
            throw new UsageError(InheritedSettings.HOME + "=" + root
                    + " is not the kit: that folder must hold exercise/ and grading/");
        }
        return new KitFolder(root.toAbsolutePath().normalize());
    }

    private static boolean isKit(Path folder) {
        return Files.isDirectory(folder.resolve("exercise")) && Files.isDirectory(folder.resolve("grading"))
                || Files.exists(folder.resolve(ProjectPlace.FILE));
    }

    /** The folder with the four modules that have that lab: the root, unless the lab is a course's own. */
    public Path rootOf(Lab lab) {
        return ownerOf(lab).map(course -> course.labs().resolve(lab.id())).orElse(root);
    }

    private static Optional<CourseFolder> ownerOf(Lab lab) {
        return ActiveCourse.folder().filter(course -> ActiveCourse.owns(lab.id()));
    }

    /** Where the learner's class of that lab lives, below the root. */
    public static String placeOf(Lab lab) {
        return "exercise/src/main/java/gossipkit/exercise/" + LabName.inJava(lab.id());
    }

    /** Where the learner's class of that lab lives. */
    public Path exercise(Lab lab) {
        String usual =
                ActiveCourse.owns(lab.id()) && ActiveCourse.reference(lab.id()).isPresent() ? "starter" : placeOf(lab);
        return rootOf(lab).resolve(project(lab).map(ProjectPlace::sources).orElse(usual));
    }

    /** Where this handout has that lab, if it has it as the teacher's project. */
    public Optional<ProjectPlace> project(Lab lab) {
        return Optional.ofNullable(ProjectPlace.in(root).get(lab.id()));
    }

    /** The path in a handout of one of the kit's pages for learners, or of the page that replaces it in that lab. */
    public static String page(Lab lab, String name) {
        return lab.isImported() ? GRADING_PAGE : "exercise/docs/" + name;
    }

    /** The folder of what is written for learners of that lab. */
    public Path instructions(Lab lab) {
        return rootOf(lab).resolve("exercise/" + lab);
    }

    /** Where the reference lives, with a course's changes; a learners' kit has no such folder. */
    public Path solution(Lab lab) {
        return ActiveCourse.reference(lab.id())
                .orElse(rootOf(lab).resolve("solution/src/main/java/gossipkit/solution/" + lab));
    }

    /** The kit's reference of one of its own labs, without a course's changes. */
    public Path ownSolution(String lab) {
        return root.resolve("solution/src/main/java/gossipkit/solution/" + lab);
    }

    /** The file that an author edits, for a source of the reference of a lab that is not imported. */
    public Path sourceOfReference(Lab lab, String name) {
        if (!ActiveCourse.changesReference(lab.id())) {
            return solution(lab).resolve(name);
        }
        Path ofCourse = ActiveCourse.folder()
                .orElseThrow()
                .references()
                .resolve(lab.id())
                .resolve(name);
        return Files.exists(ofCourse) ? ofCourse : ownSolution(lab.id()).resolve(name);
    }

    /** The kit's reference, if a course has another one. */
    public Optional<Path> publishedSolution(Lab lab) {
        return ActiveCourse.changesReference(lab.id())
                ? Optional.of(ownSolution(lab.id()))
                : Optional.of(publishedInPackage(lab)).filter(Files::isDirectory);
    }

    /** Only in a platform's package, whose reference is the course's: the kit's reference. */
    public Path publishedInPackage(Lab lab) {
        return root.resolve("mutants/published/" + lab);
    }

    /** Whether it was handed out to learners: there is no reference in it. */
    public boolean isLearners() {
        return !Files.isDirectory(root.resolve("solution")) || Files.exists(root.resolve(ProjectPlace.FILE));
    }

    /** Whether it is the grader that {@code kit package} has written for a platform. Learners read its reports elsewhere. */
    public boolean isOnPlatform() {
        return Files.isRegularFile(root.resolve("grade.sh"));
    }

    /** Whether it is the unpacked package, which nothing is written to. */
    public boolean isInstalled() {
        return Files.isRegularFile(root.resolve("grading/gossipkit-grading.jar"));
    }

    /**
     * For a command that changes the kit.
     *
     * @throws UsageError if this is the package
     */
    public void requireCheckout(String command) {
        if (isInstalled()) {
            throw new UsageError(command + " changes the kit's sources, so it needs a checkout and Maven:"
                    + " clone the kit's repository and run it there");
        }
    }

    /** Where results are kept that can be computed again. It need not exist. */
    public Path cache() {
        return isInstalled() ? UserCache.folder().resolve(KitVersion.text()) : root.resolve("grading/target");
    }

    /** Whether this user can write to {@link #cache}, or make it. */
    public boolean canWriteCache() {
        return Stream.iterate(cache(), Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .filter(folder -> Files.isDirectory(folder) && Files.isWritable(folder))
                .isPresent();
    }

    /** The libraries that the learners' part of the grader runs with, as a Maven repository. */
    public Path learnersLibraries() {
        return root.resolve(isInstalled() ? "grading/learners/libraries" : "grading/learners/target/libraries");
    }

    /** The same for the further libraries that learners' own tests run with. */
    public Path learnersTestLibraries() {
        return learnersLibraries().resolveSibling("test-libraries");
    }

    /** Where learners keep their own tests of that lab. */
    public Path ownTests(Lab lab) {
        return rootOf(lab)
                .resolve(project(lab)
                        .map(ProjectPlace::tests)
                        .orElse("exercise/src/test/java/gossipkit/exercise/" + LabName.inJava(lab.id())));
    }

    /** Right implementations unlike the reference, a folder each; a learners' kit has none. */
    public Path variants(Lab lab) {
        return rootOf(lab).resolve("mutants/variants/" + lab);
    }

    /** Correct solutions in the styles of students, a folder each. Only a checkout has them, and not for every lab. */
    public Path correctSolutions(Lab lab) {
        return rootOf(lab).resolve("grading/src/test/resources/correct/" + lab);
    }

    /** Implementations that take no effort, a folder each, the emptiest first; a learners' kit has none. */
    public Path trivial(Lab lab) {
        return rootOf(lab).resolve("mutants/trivial/" + lab);
    }

    /** How many of the kit's checks kill each mutant; a learners' kit has no such file. */
    public Path kills() {
        return root.resolve("mutants/kills.txt");
    }

    /** Only in a platform's package: the rule that each mutant for graded tests cites. */
    public Path citedRules() {
        return root.resolve("mutants/cited-rules.json");
    }

    /** Which checks each mutant of that lab fails; it need not exist. */
    public Path failures(Lab lab) {
        return rootOf(lab).resolve("mutants/failures/" + lab + (lab.marking() == Marking.PAGE ? "-page" : "") + ".txt");
    }

    /** Where mutants of that lab are written: with a course, never into the kit. A learners' kit has none. */
    public Path diffs(Lab lab) {
        return ActiveCourse.folder()
                .filter(course -> !ActiveCourse.owns(lab.id()))
                .map(course -> course.mutants().resolve(lab.id()))
                .orElse(diffsInModule(lab));
    }

    private Path diffsInModule(Lab lab) {
        return ownerOf(lab)
                .map(course -> course.diffsOf(lab.id()))
                .orElse(root.resolve("mutants/src/main/resources/gossipkit/mutants/" + lab));
    }

    /** The diff of that mutant. */
    public Path diff(KnownMutant mutant) {
        String name = mutant.id() + ".diff";
        return ActiveCourse.folder()
                .map(course -> course.mutants().resolve(mutant.lab().id()).resolve(name))
                .filter(Files::exists)
                .orElse(diffsInModule(mutant.lab()).resolve(name));
    }

    /** The diff of that mutant, or the folder of the published solution. */
    public Path sourceOf(KnownMutant mutant) {
        return mutant.isPublishedSolution() ? publishedSolution(mutant.lab()).orElseThrow() : diff(mutant);
    }

    /** The source of a class of checks, in the course or else in the kit. */
    public Path sourceOf(Class<?> checks) {
        String name = checks.getNestHost().getName().replace('.', '/') + ".java";
        return ActiveCourse.folder()
                .flatMap(course -> checks.getClassLoader() instanceof TestListingLoader tests
                        ? Optional.of(course.sourceOfTest(
                                tests.getName(), checks.getNestHost().getSimpleName()))
                        : course.sourceOfChecks(name))
                .orElse(root.resolve("tests/src/main/java/" + name));
    }

    /** The source of that lab's card; only a checkout has it. */
    public Path card(Lab lab) {
        return ownerOf(lab)
                .map(course -> course.card(lab.id()))
                .orElse(root.resolve("tests/src/main/resources/gossipkit/tests/" + lab + "/lab.yaml"));
    }

    /** The bugs of a hunt; a learners' kit has no such file. */
    public Path bugs(Lab lab) {
        return rootOf(lab).resolve("mutants/hunt/" + lab + ".yaml");
    }

    /** The test that learners of a hunt begin with, if that lab has its own. */
    public Path huntTest(Lab lab) {
        return rootOf(lab).resolve("mutants/hunt/" + lab + "/HuntTest.java");
    }

    /** What the exercise card says of that lab beyond its {@code lab.yaml}, if anything. */
    public Path cardFacts(Lab lab) {
        return root.resolve("grading/cards/" + lab + ".json");
    }

    /** Where mutants are written. */
    public Path mutantDrafts() {
        return ActiveCourse.folder().map(CourseFolder::drafts).orElse(root.resolve("mutants/drafts"));
    }

    /** The page of what is said of gossip in numbers. */
    public Path numbers() {
        return root.resolve("exercise/swim/NUMBERS.md");
    }

    /** Where a reader starts in a lab: the folder of a teacher's project, or else the page of instructions. */
    public Path startingPoint(Lab lab) {
        return lab.isImported() ? rootOf(lab) : instructions(lab).resolve("README.md");
    }
}
