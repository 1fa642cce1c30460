package gossipkit.grading.compat;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder in which the first release kept files of the lab swim, and where {@code kit upgrade} moves them. */
public enum LegacyLocation {
    HIDDEN_CHECKS("tests/src/main/java/gossipkit/tests/hidden", ".+", "../swim/hidden"),
    CHECKS("tests/src/main/java/gossipkit/tests/items", ".+", "../swim"),
    BONUS_CHECKS("tests/src/main/java/gossipkit/tests/bonus", ".+", "../swim"),
    HARNESS("tests/src/main/java/gossipkit/tests/harness", ".+", "../swim/harness"),
    MUTANTS("mutants/src/main/resources/gossipkit/mutants", "[^/]+\\.diff", "swim"),
    VARIANTS("mutants/variants", "[^/]+/[^/]+\\.java", "swim"),
    QUIZ_ANSWERS("exercise", "quiz\\.txt", "swim"),
    SCENARIOS("exercise/scenarios", ".+", "../swim/scenarios");

    private static final int VARIANT_DEPTH = 2;

    private final String folder;
    private final Pattern paths;
    private final String newFolder;

    /** {@code folder} is below a kit's root. The regex of moved {@code files}, and {@code newFolder}, start there. */
    LegacyLocation(String folder, String files, String newFolder) {
        this.folder = folder;
        this.paths = Pattern.compile("(.*/" + folder + ")/(" + files + ")");
        this.newFolder = newFolder;
    }

    /** Where that file belongs, if it is in an old place. */
    static Optional<Path> newPlaceOf(Path file) {
        return Arrays.stream(values())
                .flatMap(place -> place.moved(file).stream())
                .findFirst();
    }

    private Optional<Path> moved(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        Matcher parts = paths.matcher(absolute.toString().replace('\\', '/'));
        // A folder of variants that is named after a lab is already in the new layout.
        if (!parts.matches() || this == VARIANTS && Labs.has(parts.group(2).split("/")[0])) {
            return Optional.empty();
        }
        return Optional.of(Path.of(parts.group(1), newFolder, parts.group(2)).normalize());
    }

    /** Returns the path of a scenario file, or its new path if the file has moved. */
    public static Path scenario(Path file, Consumer<String> notices) {
        Optional<Path> moved = SCENARIOS.moved(file).filter(there -> Files.notExists(file) && Files.exists(there));
        moved.ifPresent(there -> notices.accept(file + " has moved: use --scenario " + there));
        return moved.orElse(file);
    }

    /**
     * Warns about files that are still in an old folder of the kit, where no command uses them.
     *
     * @throws UsageError if checks are among those files, because grades without these checks would be wrong
     */
    public static void report(KitFolder kit, Consumer<String> notices) {
        for (LegacyLocation place : List.of(HIDDEN_CHECKS, CHECKS, BONUS_CHECKS)) {
            place.firstIn(kit).ifPresent(file -> {
                throw new UsageError(
                        file + " is in an old package, so its checks would not run: run " + KitCommand.of("upgrade"));
            });
        }
        for (LegacyLocation place : List.of(MUTANTS, VARIANTS, QUIZ_ANSWERS)) {
            place.firstIn(kit)
                    .ifPresent(file -> notices.accept(
                            file + " is in an old folder and is not used: run " + KitCommand.of("upgrade")));
        }
    }

    private Optional<Path> firstIn(KitFolder kit) {
        Path old = kit.root().resolve(folder);
        if (!Files.isDirectory(old)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(old, this == VARIANTS ? VARIANT_DEPTH : 1)) {
            return files.filter(file -> file.toString().matches(".*(?<!package-info)\\.(java|diff|txt)"))
                    .filter(file -> moved(file).isPresent())
                    .sorted()
                    .findFirst()
                    .map(kit.root()::relativize);
        } catch (IOException e) {
            throw new UsageError("cannot read " + old + ": " + FileErrors.reason(e), e);
        }
    }
}
