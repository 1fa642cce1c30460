package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.mutation.PitTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The git repository for which a CI job runs. {@code root} is its top folder. */
public record SourceRepository(KitFolder kit, Path root) {

    /** The repository of the course, or else of the working directory. Without git, that directory is the root. */
    public static SourceRepository find(KitFolder kit) {
        Path here = Path.of("").toAbsolutePath();
        Path start = ActiveCourse.folder().map(CourseFolder::root).orElse(here);
        return new SourceRepository(
                kit, rootAbove(start.toAbsolutePath().normalize()).orElse(here));
    }

    /** The path of a target's file from the root. Empty if the file is in the kit's zip, or in another repository. */
    Optional<String> pathOf(PitTarget target, String name) {
        boolean isFromZip = kit.isInstalled() && target.root().equals(kit.root());
        return Optional.of(target.file(name, kit).toAbsolutePath().normalize())
                .filter(file -> !isFromZip && Files.exists(file) && file.startsWith(root))
                .filter(file -> rootAbove(file).orElse(root).equals(root))
                .map(file -> PathOrder.nameIn(root, file));
    }

    private static Optional<Path> rootAbove(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve(".git")))
                .findFirst();
    }
}
