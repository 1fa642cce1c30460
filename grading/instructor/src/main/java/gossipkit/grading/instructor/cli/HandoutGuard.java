package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.GradedLabs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps marks and secrets out of handouts and their clones, where the next commit would publish them. */
final class HandoutGuard {
    private HandoutGuard() {}

    /** @throws UsageError if that file or folder, which need not exist, is a handout or lies in one */
    static void requireOutside(Path output) {
        handoutAround(output).ifPresent(handout -> {
            throw new UsageError("nothing written: " + output + " would be part of the handout " + handout
                    + ", and learners must not get these files. Name a place outside it");
        });
    }

    /** @throws UsageError if that course or kit, which has solutions or hidden checks, lies in a handout */
    static void requireKeptOutside(Path secret) {
        handoutAround(secret).ifPresent(handout -> {
            throw new UsageError("nothing written: " + secret + " lies in the handout " + handout
                    + ", and learners must not get these files. Move it out");
        });
    }

    private static Optional<Path> handoutAround(Path path) {
        return Stream.iterate(realLocation(path), Objects::nonNull, Path::getParent)
                .filter(HandoutGuard::isHandout)
                .findFirst();
    }

    /** The first releases handed out the grader's sources, and no jars. */
    private static boolean isHandout(Path folder) {
        return GradedLabs.ofHandout(folder).isPresent()
                || Files.exists(folder.resolve(KitCommand.SCRIPT)) && new KitFolder(folder).isLearners();
    }

    /** The part of the path that exists, with its links resolved. */
    private static Path realLocation(Path output) {
        Path existing = output.toAbsolutePath().normalize();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return existing.toRealPath();
        } catch (IOException e) {
            throw OutputFolder.unwritable(output, e);
        }
    }
}
