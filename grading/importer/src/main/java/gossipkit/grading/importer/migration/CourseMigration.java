package gossipkit.grading.importer.migration;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.JavaSetting;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Brings the imported labs of a course into today's form. A course that has that form is only read.
 *
 * <p>A {@link ModuleLab} is written beside the old lab, and then takes its place in three renames. So after an
 * interruption, the old lab is whole, and the next run starts again or does the last rename. A course ignores names
 * that begin with a dot.
 *
 * <pre>
 * .migrating -> .migrated/LAB,   LAB -> .LAB-before-migration,   .migrated/LAB -> LAB
 * </pre>
 */
public record CourseMigration(CourseFolder course, Consumer<String> notices) {

    private static final String REWRITTEN = """
            the lab %s was imported by release 1.2.0 or 1.3.0, and now has today's form. The old lab is in %s
              Marks can change: tests must now compile with the submission's own signatures, and assert is on.
              To grade learners' own tests, the lab needs hidden tests, and new mutants from kit lab import --update.
              Before you regrade, grade into a copy of your results, and list the changes with kit compare""";

    /** @throws UsageError if the course cannot be written, or a lab that must be rewritten has a mistake */
    public void run() {
        if (!isNeeded()) {
            return;
        }
        Path lockFile = course.labs().resolve(".migration.lock");
        try {
            try (FileChannel channel =
                    FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.lock();
                migrate();
            }
            // Commands that still wait for this lock will find nothing to write.
            Files.deleteIfExists(lockFile);
        } catch (IOException e) {
            throw new UsageError(
                    course.labs() + " has a lab of an earlier release, which the kit must rewrite once, and cannot: "
                            + FileErrors.reason(e) + ". Run kit course check --course " + course.root()
                            + " as a user who may write there, or use a writable copy of the course",
                    e);
        }
    }

    /** Looks for a finished lab last, since another command may be renaming it while the labs are read. */
    private boolean isNeeded() {
        return Files.isRegularFile(course.settings())
                && (course.ownLabs().stream().anyMatch(lab -> hasModules(lab) || lacksStrictLimits(lab))
                        || Files.exists(finished()));
    }

    private boolean hasModules(String lab) {
        return !course.isImported(lab) && importedPart(lab).isPresent();
    }

    private boolean lacksStrictLimits(String lab) {
        return course.isImported(lab)
                && importedPart(lab)
                        .filter(keys -> !keys.containsKey(CheckLimits.STRICT_KEY))
                        .isPresent();
    }

    /** What the lab's {@code lab.yaml} has below {@code imported}. */
    private Optional<Map<String, CardNode>> importedPart(String lab) {
        try {
            return CardNode.read(course.card(lab).toString(), TextFile.read(course.card(lab)))
                    .get("exercise")
                    .find("imported")
                    .map(CardNode::entries);
        } catch (UsageError reportedWhenTheLabIsBuilt) {
            return Optional.empty();
        }
    }

    private void migrate() throws IOException {
        for (String lab : CourseFolder.labsIn(finished())) {
            if (Files.notExists(course.labs().resolve(lab))) {
                install(lab);
            }
        }
        // Any other is written again, since the teacher may have edited the old lab in the meantime.
        new TemporaryFolder(finished()).close();
        for (String lab : course.ownLabs()) {
            if (hasModules(lab)) {
                rewrite(lab);
            } else if (lacksStrictLimits(lab)) {
                addStrictLimits(lab);
            }
        }
    }

    private void rewrite(String lab) throws IOException {
        Path old = course.labs().resolve(lab);
        try (TemporaryFolder unfinished = new TemporaryFolder(course.labs().resolve(".migrating"))) {
            new TemporaryFolder(unfinished.path()).close();
            // An empty folder with the old one's permissions, which may keep others from reading the reference.
            Files.copy(old, unfinished.path(), StandardCopyOption.COPY_ATTRIBUTES);
            new ModuleLab(course, lab).writeAsProject(unfinished.path(), releaseOf(lab));
            AtomicFiles.rename(
                    unfinished.path(), Files.createDirectories(finished()).resolve(lab));
        }
        setAside(backup(lab));
        AtomicFiles.rename(old, backup(lab));
        install(lab);
        Files.delete(finished());
    }

    /** A teacher who has restored the old lab still has the backup of the first migration. */
    private static void setAside(Path backup) throws IOException {
        if (Files.exists(backup)) {
            Path older = backup.resolveSibling(backup.getFileName() + "-older");
            setAside(older);
            AtomicFiles.rename(backup, older);
        }
    }

    private void install(String lab) throws IOException {
        AtomicFiles.rename(finished().resolve(lab), course.labs().resolve(lab));
        notices.accept(REWRITTEN.formatted(lab, backup(lab)));
    }

    private void addStrictLimits(String lab) throws IOException {
        new StrictLimitsKey(course, lab, course.labs().resolve(lab))
                .add(releaseOf(lab))
                .ifPresent(line -> notices.accept(
                        "added \"" + line + "\" to " + course.card(lab) + ". The lab's limits stay as they were"));
    }

    private Path finished() {
        return course.labs().resolve(".migrated");
    }

    private Path backup(String lab) {
        return course.labs().resolve("." + lab + "-before-migration");
    }

    private JavaRelease releaseOf(String lab) {
        return new JavaSetting(course.settings().toString(), TextFile.read(course.settings())).of(lab);
    }
}
