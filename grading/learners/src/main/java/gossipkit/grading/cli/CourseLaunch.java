package gossipkit.grading.cli;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseBuild;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.JavaSetting;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the kit with a course on its class path. Java cannot add to the class path of a running program, so the kit is
 * loaded once more, together with the course, by one new class loader.
 *
 * <p>The kit never searches for a course: a submission could bring its own.
 *
 * @param folder the course folder, as the user typed it
 * @param byOption whether {@code --course} named the folder, so that suggested commands need the option too
 * @param arguments the command line without the option
 */
record CourseLaunch(String folder, boolean byOption, List<String> arguments) {

    static final String OPTION = "--course";
    static final String VARIABLE = "GOSSIPKIT_COURSE";

    private static final String CLASS_PATH = "java.class.path";

    /** A system property, set from the restart with the course until {@link #check} has validated the course. */
    private static final String UNCHECKED = "gossipkit.courseIsUnchecked";

    /**
     * Finds the course that the command line or the environment names; empty if no restart is needed.
     *
     * @param variable the value of the environment variable {@link #VARIABLE}, or null
     * @throws UsageError if the option has no value, or is there twice
     */
    static Optional<CourseLaunch> of(List<String> line, String variable) {
        List<String> folders = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        Iterator<String> words = line.iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (rest.contains("--") || !word.equals(OPTION) && !word.startsWith(OPTION + "=")) {
                rest.add(word);
            } else if (word.equals(OPTION)) {
                folders.add(words.hasNext() ? words.next() : "");
            } else {
                folders.add(word.substring(OPTION.length() + 1));
            }
        }
        if (folders.size() > 1) {
            throw new UsageError(OPTION + " is given twice: a command has one course");
        }
        if (folders.stream().anyMatch(folder -> folder.isBlank() || folder.startsWith("-"))) {
            throw new UsageError(OPTION + " needs the folder of a course");
        }
        return folders.stream()
                .findFirst()
                .or(() -> Optional.ofNullable(variable).filter(named -> !named.isBlank() && needsCourse(rest)))
                .map(folder -> new CourseLaunch(folder, !folders.isEmpty(), rest));
    }

    /** False in a child process of the kit and in a handout, which have their course, and for commands without one. */
    private static boolean needsCourse(List<String> line) {
        return ActiveCourse.folder().isEmpty()
                && !line.equals(List.of("--version"))
                && !String.join(" ", line).matches("(archive|course new)( .*)?")
                && !KitFolder.find().isLearners();
    }

    /** Runs the command, which ends the process. Throws a {@link UsageError} if the course has a mistake. */
    void run() {
        if (KitFolder.find().isLearners()) {
            throw new UsageError("this kit was handed out with its course, so it takes no " + OPTION);
        }
        List<Path> classPath = new ArrayList<>(classPathWithoutCourse());
        CourseFolder course = new CourseFolder(Path.of(folder).toAbsolutePath().normalize());
        MoreCommands.migrateCourses(course, notice -> ErrorLine.notice(notice, StandardOutput.errors()));
        CourseBuild.Kit kit = new CourseBuild.Kit(
                List.copyOf(classPath), Labs.namesOfKit(), Fingerprint.ofKit(), KitFolder.find()::ownSolution);
        Path cache = UserCache.folder().resolve("courses");
        // An import adds the lab that the course already names, or repairs one.
        boolean isImport =
                command().equals("lab") && Collections.indexOfSubList(arguments, List.of("lab", "import")) >= 0;
        classPath.addAll(
                isImport
                        ? CourseBuild.placeOnly(course, cache)
                        : CourseBuild.jars(
                                course, kit, cache, lab -> javaOf(course).of(lab)));
        System.setProperty(
                CLASS_PATH, classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        if (!isImport) {
            System.setProperty(UNCHECKED, "true");
        }
        if (byOption) {
            System.setProperty(KitCommand.COURSE, folder);
        }
        ClassLoader loader = CodeSources.loader(classPath, ClassLoader.getPlatformClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            Class.forName(Kit.class.getName(), true, loader)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments.toArray(String[]::new));
        } catch (ReflectiveOperationException e) {
            throw new GraderFault("the kit cannot be started with the course: " + e, e);
        }
    }

    private static JavaSetting javaOf(CourseFolder course) {
        return new JavaSetting(course.settings().toString(), TextFile.read(course.settings()));
    }

    private String command() {
        return arguments.stream()
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .orElse("");
    }

    /**
     * After {@link #run}, finds the mistakes that only show with the course on the class path. It does so for all labs,
     * whichever the command is about.
     *
     * @throws UsageError for the first mistake
     */
    static void check(Equipment equipment, List<String> arguments) {
        if (System.clearProperty(UNCHECKED) != null) {
            ActiveCourse.folder().orElseThrow().ownLabs().forEach(Labs::defaults);
            MoreCommands.checkCourses(equipment, arguments);
        }
    }

    private static List<Path> classPathWithoutCourse() {
        return Stream.of(System.getProperty(CLASS_PATH).split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> !CourseBuild.isJarOfACourse(entry))
                .toList();
    }
}
