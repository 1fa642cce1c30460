package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.imported.Role;
import gossipkit.grading.core.submission.Outline;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.FilenameUtils;

/** Finds the reference and private tests where roles do not reach: in backups, class files, jars and zips. */
final class PrivateTypes {

    private static final int DEPTH_MAX = 4;

    private final Set<String> types = new HashSet<>();

    PrivateTypes(ProjectFolder project) {
        project.roles().forEach((path, role) -> {
            if (path.endsWith(".java") && role != Role.UNUSED && role != Role.GIVEN) {
                String text = ProjectSources.text(project.project().resolve(path));
                if (role != Role.TESTS || !project.visibleText(path).equals(text)) {
                    types.addAll(Outline.of(text).qualifiedTypes());
                }
            }
        });
    }

    /** @throws UsageError if one of the files, other than a plain Java source, has such a type */
    void requireNoneIn(Map<String, byte[]> files) {
        files.forEach((path, content) -> {
            if (!path.endsWith(".java")) {
                search(FilenameUtils.getName(path), path, content, 0);
            }
        });
    }

    private void search(String file, String path, byte[] content, int depth) {
        for (String type : typesIn(path, content)) {
            if (types.contains(type)) {
                throw new UsageError("nothing written: " + file + " would give learners a copy of " + type
                        + ". Remove that copy, or list the file as unused in lab.yaml");
            }
        }
        if (path.matches("(?i).*\\.(jar|zip)") && depth < DEPTH_MAX) {
            try {
                JarBytes.entriesOf(content).forEach((entry, bytes) -> search(file, entry, bytes, depth + 1));
            } catch (IOException e) {
                throw new UsageError(
                        "nothing written: " + file + " cannot be searched for private classes (" + e.getMessage()
                                + "). Pack it again, or list it as unused in lab.yaml",
                        e);
            }
        }
    }

    private List<String> typesIn(String path, byte[] content) {
        if (path.endsWith(".class")) {
            String name = ClassFiles.topLevel(FilenameUtils.getBaseName(path));
            boolean isNamesake = types.stream().map(ClassFiles::simpleName).anyMatch(name::equals);
            return isNamesake
                    ? List.of(ClassFiles.topLevel(ClassFiles.parse(content).name.replace('/', '.')))
                    : List.of();
        }
        return FilenameUtils.getName(path).contains(".java")
                ? Outline.of(TextFile.decode(content)).qualifiedTypes()
                : List.of();
    }
}
