package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.submission.SourceOutline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.io.FilenameUtils;

/** Searches the files that learners would get of an imported lab for its solution and other private content. */
final class LeakSearch {

    private static final int ARCHIVE_DEPTH_MAX = 4;

    /** Shorter data, such as an expected number, may match by chance. */
    private static final int DATA_CHARS_MIN = 24;

    /** Shorter data may be quoted in the instructions, so it is a leak only if it is a file's whole text. */
    private static final int QUOTED_CHARS_MIN = 120;

    private final String lab;
    private final List<ImportedLabFile> files;
    private final PrivateCodeSearch code;
    private final LeakHeuristics heuristics;
    private final Set<String> privateTypes = new HashSet<>();
    private final List<ImportedLabFile> privateDataFiles;

    LeakSearch(ProjectFolder project) throws IOException {
        lab = project.project().getParent().getFileName().toString();
        files = new ArrayList<>(ImportedLabFile.of(project));
        if (ActiveCourse.folder().isPresent()) {
            Path checks = ActiveCourse.folder().get().checks().resolve(lab);
            files.addAll(ImportedLabFile.in(checks, ImportedLabFile.Place.OTHER, FileRole.PRIVATE, false));
        }
        code = new PrivateCodeSearch(files);
        heuristics = new LeakHeuristics(files);
        files.stream()
                .filter(file -> file.isJava() && file.hasPrivatePart())
                .forEach(file -> privateTypes.addAll(
                        SourceOutline.of(file.name(), file.text()).qualifiedTypes()));
        privateDataFiles = files.stream()
                .filter(file -> file.role() == FileRole.PRIVATE && !file.isJava())
                .filter(file -> file.text().strip().length() >= DATA_CHARS_MIN)
                .filter(file -> files.stream().noneMatch(other -> sharesOnPurpose(other, file)))
                .toList();
    }

    /** Whether a public file has the secret's text on purpose, as when hidden and visible tests share their cases. */
    private boolean sharesOnPurpose(ImportedLabFile shown, ImportedLabFile secret) {
        return shown.visible().contains(secret.text().strip())
                && (shown.isPublished()
                        || shown.role() == FileRole.TESTS
                                && shown.name()
                                        .replaceAll("\\d", "")
                                        .equals(secret.name().replaceAll("\\d", ""))
                        || files.stream()
                                .anyMatch(
                                        test -> test.isJava() && test.visible().contains(shown.name() + "\"")));
    }

    /** @throws UsageError that lists the files with something private, each with its first finding and a remedy */
    void requireNoneIn(Map<String, byte[]> handedOut) {
        Set<String> findings = new TreeSet<>();
        handedOut.forEach((path, content) -> {
            String text = ImportedLabFile.textOf(content);
            if (files.stream()
                    .noneMatch(file -> file.isPublished() && file.visible().equals(text))) {
                Optional<ImportedLabFile> origin = originOf(path, text);
                String name = origin.map(file -> file.file().toString()).orElse(FilenameUtils.getName(path));
                boolean isOfStarter = origin.filter(file -> file.place() == ImportedLabFile.Place.STARTER)
                        .isPresent();
                search(path, content, isOfStarter, 0)
                        .ifPresent(leak -> findings.add(name + leak + "\n  " + remedy(origin)));
            }
        });
        if (!findings.isEmpty()) {
            throw new UsageError("nothing written: learners would get what looks private in the lab " + lab + "\n"
                    + String.join("\n", findings));
        }
    }

    /** The instructor's file that best matches a handed-out file, whose path may differ. */
    private Optional<ImportedLabFile> originOf(String path, String text) {
        return files.stream()
                .filter(file -> file.role() == FileRole.GIVEN || file.role() == FileRole.TESTS)
                .filter(file -> file.name().equals(FilenameUtils.getName(path))
                        || file.visible().equals(text))
                .max(Comparator.comparing(
                                (ImportedLabFile file) -> file.visible().equals(text))
                        .thenComparing(file -> file.path().equals(path))
                        .thenComparing(file -> path.endsWith(file.name())));
    }

    private String remedy(Optional<ImportedLabFile> origin) {
        if (origin.isEmpty() || origin.get().place() != ImportedLabFile.Place.PROJECT) {
            return "Remove that from the file, or remove the file from labs/" + lab + ".";
        }
        ImportedLabFile file = origin.get();
        String path = file.path().matches("[\\w./-]+") ? file.path() : "\"" + file.path() + "\"";
        String ofSource = file.role() == FileRole.TESTS
                ? ". To hide only a part, name it as Class or Class#method."
                : ", and --class makes learners write it.";
        return "Remove that, or keep the file back: kit lab import " + lab + " --update --hidden " + path
                + " (with your --course)\n  In place of --hidden, "
                + (file.role() == FileRole.TESTS ? "--visible" : "--given") + " hands it out on purpose"
                + (file.isJava() ? ofSource : ".");
    }

    /** The first finding, as the text to append to the file's name. */
    private Optional<String> search(String path, byte[] content, boolean isOfStarter, int depth) {
        Optional<Leak> leak = depth == 0 && path.endsWith(".java") ? Optional.empty() : findPrivateType(path, content);
        if (leak.isEmpty() && !path.endsWith(".class")) {
            String text = ImportedLabFile.textOf(content);
            leak = heuristics.inName(path).or(() -> findPrivateData(text));
            if (text.indexOf(0) < 0) {
                leak = leak.or(() -> code.in(path, text)).or(() -> heuristics.in(path, text, isOfStarter));
            }
        }
        boolean isArchive = path.matches("(?i).*\\.(jar|zip|docx)") && depth < ARCHIVE_DEPTH_MAX;
        return leak.map(found -> (found.line() > 0 ? ":" + found.line() : "") + ": " + found.what())
                .or(() -> isArchive ? searchArchive(content, depth + 1) : Optional.empty());
    }

    private Optional<String> searchArchive(byte[] content, int depth) {
        try {
            return JarBytes.entriesOf(content).entrySet().stream()
                    .flatMap(
                            entry -> search(entry.getKey(), entry.getValue(), false, depth)
                                    .map(leak -> "!/" + entry.getKey() + leak)
                                    .stream())
                    .findFirst();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(": an archive that cannot be searched (" + e.getMessage() + ")");
        }
    }

    private Optional<Leak> findPrivateData(String text) {
        for (ImportedLabFile file : privateDataFiles) {
            String secret = file.text().strip();
            if (secret.length() >= QUOTED_CHARS_MIN
                    ? text.contains(secret)
                    : text.strip().equals(secret)) {
                return Optional.of(Leak.at(text, text.indexOf(secret), "a copy of the private file " + file.path()));
            }
        }
        return Optional.empty();
    }

    /** Finds a copy of a private class in a class file, a backup file, or a source in an archive. */
    private Optional<Leak> findPrivateType(String path, byte[] content) {
        List<String> declared = List.of();
        if (path.endsWith(".class")) {
            String name = ClassFiles.topLevel(FilenameUtils.getBaseName(path));
            if (privateTypes.stream().map(ClassFiles::simpleName).anyMatch(name::equals)) {
                declared = List.of(
                        ClassFiles.topLevel(ClassFiles.parse(content).name.replace('/', '.')));
            }
        } else if (FilenameUtils.getName(path).contains(".java")) {
            String text = ImportedLabFile.textOf(content);
            if (files.stream().noneMatch(file -> file.isJava() && file.visible().equals(text))) {
                declared = SourceOutline.of(path, text).qualifiedTypes();
            }
        }
        return declared.stream()
                .filter(privateTypes::contains)
                .findFirst()
                .map(type -> new Leak(0, "a copy of " + type));
    }
}
