package gossipkit.grading.importer;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.submission.SourceOutline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** Checks that a handout compiles with the reference in it, and has the files that its scripts name. Runs no script. */
final class HandoutTrial {

    private static final Pattern BUILD_SCRIPT = Pattern.compile(
            "(?i)(.*/)?((pom|build)\\.xml|makefile|gradlew|mvnw|\\.classpath|.*\\.(gradle|kts|iml|sh|bat|cmd))");

    /** Matches script text that is not a path: a comment, or a variable for a folder such as {@code $ROOT/}. */
    private static final Pattern NON_PATH_TEXT =
            Pattern.compile("(?m)(?s:<!--.*?-->)|^\\s*(#|//).*|(\\w+://)?\\$[{(]?[\\w.]+[})$]?/");

    private static final Pattern PATH = Pattern.compile("[\\p{L}\\w./\\\\+-]+");

    private final Path lab;
    private final ProjectFolder project;
    private final Path exercise;
    private final SortedMap<String, byte[]> handout;
    private final JavaRelease release;
    private final List<ExerciseSource> reference;

    HandoutTrial(Path lab, Path exercise, SortedMap<String, byte[]> handout, JavaRelease release) {
        this.lab = lab;
        this.exercise = exercise;
        this.handout = handout;
        this.release = release;
        project = new ProjectFolder(lab);
        reference = project.roles().keySet().stream()
                .filter(path -> project.roles().get(path) == FileRole.LEARNER && isClass(path))
                .map(path -> ExerciseSource.read(path, project.project().resolve(path)))
                .toList();
    }

    String text() throws IOException {
        List<String> problems = new ArrayList<>(compileErrors());
        List<String> missing = missingFiles();
        handout.keySet().stream()
                .filter(BUILD_SCRIPT.asMatchPredicate())
                .forEach(script -> namedBy(script, missing)
                        .forEach(path -> problems.add(script + " names " + path + ", which the handout lacks")));
        if (problems.isEmpty()) {
            return "\nThe handout compiles with the reference put in.\n";
        }
        return "\nWarning: learners may be unable to build the handout\n"
                + String.join("\n", problems).indent(2)
                + "  Correct that, and repeat the import with --update. --given FILE hands a file out, and --starter DIR a whole folder.\n";
    }

    private boolean isClass(String path) {
        return project.isCode(path) && !path.endsWith("-info.java");
    }

    private List<String> compileErrors() throws IOException {
        List<String> errors = new ArrayList<>();
        List<ExerciseSource> sources = new ArrayList<>(reference);
        Path root = lab.resolve("handout").toAbsolutePath();
        for (String path : handout.keySet().stream().filter(this::isClass).toList()) {
            ExerciseSource source = ExerciseSource.of(path, root.resolve(path), TextFile.decode(handout.get(path)));
            // The kit's compiler accepts any name for a file, but a learner's javac does not.
            SourceOutline.of(source.text())
                    .publicType()
                    .filter(type -> !source.file().endsWith(type + ".java"))
                    .ifPresent(type -> errors.add(path + " must be named " + type + ".java, after its public class"));
            if (reference.stream()
                    .allMatch(one -> Collections.disjoint(one.qualifiedNames(), source.qualifiedNames()))) {
                sources.add(source);
            }
        }
        try {
            new ExerciseCompiler(CourseFolder.withoutNotes(lab.resolve("lib")), release).analyze(sources);
        } catch (CompileFailure failure) {
            errors.add("with the reference put in, " + failure.getMessage().replace(root + File.separator, ""));
        }
        return errors;
    }

    /** The project's files that the handout lacks at their path, and that neither learners nor a build create. */
    private List<String> missingFiles() throws IOException {
        Set<String> created = reference.stream()
                .map(one -> FilenameUtils.getName(one.path()))
                .collect(Collectors.toCollection(HashSet::new));
        handout.keySet().forEach(path -> created.remove(FilenameUtils.getName(path)));
        return StarterFolder.filesIn(exercise).keySet().stream()
                .flatMap(path -> Stream.of(path, StarterFolder.withoutVersion(path)))
                .distinct()
                .filter(path -> !handout.containsKey(path) && !created.contains(FilenameUtils.getName(path)))
                .filter(path -> !ExerciseFolder.isUsuallyBuildOutput(path))
                .toList();
    }

    /** The files that the script mentions. A jar also counts if the script mentions only its folder. */
    private Stream<String> namedBy(String script, List<String> files) {
        String text =
                NON_PATH_TEXT.matcher(TextFile.decode(handout.get(script))).replaceAll(" ");
        Set<String> named = PATH.matcher(text)
                .results()
                .map(word -> FilenameUtils.normalizeNoEndSeparator(FilenameUtils.getPath(script) + word.group(), true))
                .filter(path -> path != null && !path.isEmpty())
                .collect(Collectors.toSet());
        return files.stream()
                .filter(path -> named.contains(path)
                        || path.endsWith(".jar") && named.contains(FilenameUtils.getPathNoEndSeparator(path)));
    }
}
