package gossipkit.grading.importer;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.importer.building.BuildTrial;
import gossipkit.grading.importer.building.CompileFailure;
import gossipkit.grading.importer.building.HandoutDraft;
import gossipkit.grading.importer.building.ScriptReferences;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Tries a handout with the reference put in. It runs the project's own build, or else compiles the code, and looks for
 * files that the scripts name and learners lack.
 */
final class HandoutTrial {

    private static final Pattern BUILD_SCRIPT = Pattern.compile(
            "(?i)(.*/)?((pom|build)\\.xml|makefile|gradlew|mvnw|\\.classpath|.*\\.(gradle|kts|iml|sh|bat|cmd))");

    private static final Pattern READ_BY_TOOL =
            Pattern.compile("gradle\\.properties|\\.mvn/[^/]*|(buildSrc|build-logic)/src/main/.*");

    private final Path lab;
    private final ProjectFolder project;
    private final Path exercise;
    private final HandoutDraft draft;
    private final SortedMap<String, byte[]> handout;
    private final JavaRelease release;
    private final List<ExerciseSource> reference;

    HandoutTrial(Path lab, Path exercise, HandoutDraft draft, JavaRelease release) {
        this.lab = lab;
        this.exercise = exercise;
        this.draft = draft;
        this.handout = draft.files();
        this.release = release;
        project = new ProjectFolder(lab);
        reference = project.roles().keySet().stream()
                .filter(path -> project.roles().get(path) == FileRole.LEARNER && isClass(path))
                .map(path -> ExerciseSource.read(path, project.project().resolve(path)))
                .toList();
    }

    /**
     * @param programs where an installed Maven or Gradle is found
     * @throws UsageError if the project's own build fails
     */
    String text(SearchPath programs) throws IOException {
        List<String> problems = lackedFiles();
        BuildTrial.Verdict build = new BuildTrial.Verdict(Optional.empty(), List.of());
        if (draft.ownBuild().isPresent()) {
            List<String> hints = problems.stream()
                    .map(problem -> problem + ". --given FILE hands a file out.")
                    .toList();
            build = new BuildTrial(draft.ownBuild().get(), withReference(), programs).run(passedClasses(), hints);
        }
        if (build.passed().isEmpty()) {
            problems.addAll(0, compileErrors());
        }
        String text = draft.note().map(note -> "\nNote: " + note + ".\n").orElse("");
        if (problems.isEmpty() || build.passed().isPresent()) {
            text += "\nThe handout compiles with the reference put in"
                    + build.passed().map(", and "::concat).orElse("") + ".\n";
        }
        if (!problems.isEmpty()) {
            text += "\nWarning: learners may be unable to build the handout\n"
                    + String.join("\n", problems).indent(2)
                    + "  Correct that, and repeat the import with --update. --given FILE hands a file out, and --starter DIR a whole folder.\n";
        }
        return text
                + build.warnings().stream()
                        .map(warning -> "\nWarning: " + warning.replace("\n", "\n  ") + "\n")
                        .collect(Collectors.joining());
    }

    /** The handout as a learner would have it who has written the reference. */
    private SortedMap<String, byte[]> withReference() throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>(handout);
        List<ExerciseSource> code = handedOutCode();
        for (ExerciseSource solved : reference) {
            List<String> stubs = code.stream()
                    .filter(one -> !Collections.disjoint(one.qualifiedNames(), solved.qualifiedNames()))
                    .map(ExerciseSource::path)
                    .toList();
            stubs.forEach(files::remove);
            String ownRoot = StarterFolder.withoutVersion(solved.sourceRoot());
            String root = code.stream().anyMatch(one -> one.sourceRoot().equals(ownRoot)) ? ownRoot : draft.sources();
            String path = stubs.isEmpty()
                    ? root + solved.inPackage()
                    : FilenameUtils.getPath(stubs.getFirst()) + solved.file().getFileName();
            files.put(path, Files.readAllBytes(solved.file()));
        }
        return files;
    }

    /** The visible test classes that learners get as the grader has them, and of which all tests count. */
    private Set<String> passedClasses() {
        LabYamlEditor exercise =
                LabYamlEditor.of(TextFile.read(lab.resolve("lab.yaml"))).in("exercise");
        List<String> leftOut = exercise.in("imported").texts("leftOut");
        LabYamlEditor tasks = exercise.in("items");
        Set<String> visible = project.texts(FileRole.TESTS).entrySet().stream()
                .filter(test -> project.copyInStarter(test.getKey()).isEmpty())
                .flatMap(test -> SourceOutline.of(test.getKey(), test.getValue()).qualifiedTypes().stream())
                .collect(Collectors.toSet());
        return tasks.keys().stream()
                .filter(task -> leftOut.stream().noneMatch(check -> check.startsWith(task + ".")))
                .flatMap(task -> tasks.in(task).texts("class").stream())
                .filter(visible::contains)
                .collect(Collectors.toSet());
    }

    private List<ExerciseSource> handedOutCode() {
        return handout.keySet().stream()
                .filter(this::isClass)
                .map(path -> ExerciseSource.of(path, root().resolve(path), TextFile.decode(handout.get(path))))
                .toList();
    }

    private Path root() {
        return lab.resolve("handout").toAbsolutePath();
    }

    private boolean isClass(String path) {
        return project.isCode(path) && !path.endsWith("-info.java");
    }

    private List<String> compileErrors() throws IOException {
        List<String> errors = new ArrayList<>();
        List<ExerciseSource> sources = new ArrayList<>(reference);
        for (ExerciseSource source : handedOutCode()) {
            // The kit's compiler accepts any name for a file, but a learner's javac does not.
            SourceOutline.of(source.text())
                    .publicType()
                    .filter(type -> !source.file().endsWith(type + ".java"))
                    .ifPresent(type ->
                            errors.add(source.path() + " must be named " + type + ".java, after its public class"));
            if (reference.stream()
                    .allMatch(one -> Collections.disjoint(one.qualifiedNames(), source.qualifiedNames()))) {
                sources.add(source);
            }
        }
        try {
            new ExerciseCompiler(CourseFolder.withoutNotes(lab.resolve("lib")), release).analyze(sources);
        } catch (CompileFailure failure) {
            errors.add("with the reference put in, " + failure.getMessage().replace(root() + File.separator, ""));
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

    /** A sentence for each file of the build that the teacher has and learners lack. */
    private List<String> lackedFiles() throws IOException {
        List<String> missing = missingFiles();
        List<String> problems = new ArrayList<>();
        for (String script : handout.keySet().stream()
                .filter(BUILD_SCRIPT.asMatchPredicate())
                .toList()) {
            new ScriptReferences(script, TextFile.decode(handout.get(script)))
                    .among(missing)
                    .forEach(path -> problems.add(script + " names " + path + ", which the handout lacks"));
        }
        missing.stream()
                .filter(path -> draft.ownBuild().isPresent()
                        && READ_BY_TOOL.matcher(path).matches())
                .forEach(path -> problems.add("your build has " + path + ", which the handout lacks"));
        return problems;
    }
}
