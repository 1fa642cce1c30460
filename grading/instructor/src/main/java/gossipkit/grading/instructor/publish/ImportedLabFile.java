package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.StarterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.io.FilenameUtils;

/**
 * A file of an imported lab, with the part of its text that learners may see. Input to {@link LeakSearch}.
 *
 * @param path relative to the folder of its project or starter
 * @param visible the part of the text that learners get, which depends on the role
 * @param isPublished whether the teacher has made it public on purpose
 */
record ImportedLabFile(
        Path file, String path, Place place, FileRole role, String text, String visible, boolean isPublished) {

    /** Where the file lies. The options of {@code kit lab import} affect only files in the project. */
    enum Place {
        PROJECT,
        STARTER,
        OTHER
    }

    static List<ImportedLabFile> of(ProjectFolder project) throws IOException {
        List<ImportedLabFile> files = new ArrayList<>();
        Set<String> published = project.published();
        for (String path : project.roles().keySet()) {
            FileRole role = project.roles().get(path);
            if (role == FileRole.LEARNER || role == FileRole.PRIVATE) {
                Path file = project.project().resolve(path);
                String text = textOf(Files.readAllBytes(file));
                boolean isPublic = role == FileRole.LEARNER && project.isTestsOnly();
                files.add(new ImportedLabFile(file, path, Place.PROJECT, role, text, isPublic ? text : "", isPublic));
            }
        }
        for (FileRole role : List.of(FileRole.GIVEN, FileRole.TESTS)) {
            for (Map.Entry<String, byte[]> shown :
                    ProjectContent.read(project, role).entrySet()) {
                String path = shown.getKey();
                Path file = project.project().resolve(path);
                String text = textOf(Files.readAllBytes(file));
                files.add(new ImportedLabFile(
                        file, path, Place.PROJECT, role, text, textOf(shown.getValue()), published.contains(path)));
            }
        }
        files.addAll(in(
                project.project().resolveSibling("starter"), Place.STARTER, FileRole.GIVEN, project.hasNamedStarter()));
        return files;
    }

    /** The files of a folder, all with that role. */
    static List<ImportedLabFile> in(Path folder, Place place, FileRole role, boolean isPublished) throws IOException {
        List<ImportedLabFile> files = new ArrayList<>();
        Set<Path> found = new TreeSet<>(CourseFolder.files(folder));
        if (isPublished) {
            found.addAll(StarterFolder.filesIn(folder).values());
        }
        for (Path file : found) {
            String path = PathOrder.nameIn(folder, file);
            String text = textOf(Files.readAllBytes(file));
            String visible = role == FileRole.GIVEN || role == FileRole.TESTS ? text : "";
            files.add(new ImportedLabFile(file, path, place, role, text, visible, isPublished));
        }
        return files;
    }

    /** Decodes a file so that its copies have the same text, even if the file is binary. */
    static String textOf(byte[] content) {
        return TextFile.decode(content).replace("\r\n", "\n").replace('\r', '\n');
    }

    String name() {
        return FilenameUtils.getName(path);
    }

    boolean isJava() {
        return path.endsWith(".java");
    }

    boolean hasPrivatePart() {
        return !JavaLexer.tokens(visible).equals(JavaLexer.tokens(text));
    }
}
