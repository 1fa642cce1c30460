package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import gossipkit.grading.instructor.batch.OptionsFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Saves the batch options that change marks or what reports reveal in the results folder, one file each. A later run
 * into that folder reuses these "kept" options unless they are given again or forgotten.
 */
final class KeptOptions {

    static final List<String> NAMES = List.of(
            "adjust",
            "anonymous",
            "at-deadline",
            "column",
            "comments",
            "course",
            "groups",
            "hidden-seed",
            "hide-mutants",
            "hint",
            "late",
            "late-cost",
            "late-from-roster",
            "logins",
            OptionsFolder.NOTES,
            OptionsFolder.PATTERN,
            "roster",
            "seed");

    private static final List<String> TABLES_NAMING_LEARNERS = List.of("adjust", "late", "groups", "logins");
    private static final List<String> ADJUSTMENT_TABLES = List.of("adjust", "late");

    private final ResultsFolder results;
    private final OptionsFolder folder;
    private final Consumer<String> notices;
    private final Map<String, byte[]> filesToWrite = new TreeMap<>();
    private final List<String> filesToDrop = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final LastRun lastRun;
    private final UnknownNamePolicy unknownNames = new UnknownNamePolicy(this::warn);

    KeptOptions(ResultsFolder results, Lab lab, Consumer<String> notices) {
        this.results = results;
        this.notices = notices;
        this.folder = OptionsFolder.in(results.out());
        put(OptionsFolder.LAB, lab.id());
        this.lastRun = new LastRun(results.files(), lab);
        text(OptionsFolder.MATCHED_NAMES).stream().flatMap(String::lines).forEach(unknownNames::addFitted);
    }

    UnknownNamePolicy unknownNames() {
        return unknownNames;
    }

    LastRun lastRun() {
        return lastRun;
    }

    /** @throws UsageError if no folder keeps such an option */
    void forget(String option) {
        if (!NAMES.contains(option)) {
            throw new UsageError("--forget takes " + String.join(", ", NAMES) + "; not " + option);
        }
        String stem = option.equals("hidden-seed") ? "seed" : option;
        filesToDrop.add(stem + ".txt");
        filesToDrop.add(OptionsFolder.originOf(stem) + ".txt");
        OptionsFolder.TABLE_ENDINGS.forEach(ending -> filesToDrop.add(stem + ending));
    }

    private Optional<Path> keptFile(String name) {
        return Optional.of(folder.path().resolve(name))
                .filter(file -> !filesToDrop.contains(name) && Files.exists(file));
    }

    Path out() {
        return results.out();
    }

    RecordedFolder results() {
        return results.files();
    }

    void tell(String notice) {
        notices.accept(notice);
    }

    /** Shows a warning now, and again after the summary. */
    void warn(String warning) {
        warnings.add(warning);
        tell(warning);
    }

    /** Repeats what may have changed the marks by accident, since the summary pushes it off the screen. */
    void repeatWarnings() {
        warnings.forEach(warning -> tell("before you use these marks: " + warning));
    }

    /** The table that the option names, or else the kept one. An unreadable table is a {@link UsageError}. */
    Optional<Table> table(String option, Optional<Path> given, TableLayout layout) {
        List<String> names =
                OptionsFolder.TABLE_ENDINGS.stream().map(option::concat).toList();
        Optional<Path> kept =
                names.stream().flatMap(name -> keptFile(name).stream()).findFirst();
        if (TABLES_NAMING_LEARNERS.contains(option) && (kept.isPresent() || given.isPresent())) {
            lastRun.names().forEach(unknownNames::addFitted);
        }
        if (given.isEmpty()) {
            kept.filter(any -> hasOrigin(option)).ifPresent(file -> compareWithOrigin(option, file));
            kept.ifPresent(file -> announceReuse(option, file.toString()));
            return kept.map(file -> Table.read(file, layout, notices));
        }
        Path file = given.get();
        Table table = Table.read(file, layout, notices);
        results.requireSpared(file);
        String ending = OptionsFolder.TABLE_ENDINGS.stream()
                .filter(file.toString()::endsWith)
                .findFirst()
                .orElse(".csv");
        try {
            filesToWrite.put(option + ending, Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
        filesToDrop.addAll(names);
        if (hasOrigin(option)) {
            put(OptionsFolder.originOf(option), PathOrder.between(out(), file));
        }
        if (kept.isPresent() && ADJUSTMENT_TABLES.contains(option)) {
            warnOfLoss(option, layout, earlier -> droppedRows(earlier, table));
        }
        return Optional.of(table);
    }

    /** A saved roster gives no files to upload, so it may be older than the one that was downloaded last. */
    private static boolean hasOrigin(String option) {
        return !option.equals("roster");
    }

    /** The kit cannot tell whether an edited table is meant for these marks, or for another lab. */
    private void compareWithOrigin(String option, Path copy) {
        Optional<Path> origin = text(OptionsFolder.originOf(option))
                .map(path -> out().resolve(path).normalize())
                .filter(Files::isRegularFile);
        try {
            if (origin.isEmpty() || Files.isSameFile(origin.get(), copy)) {
                warn("the kit cannot find the original of " + copy + ". If you have edited that, give it again with --"
                        + option);
            } else if (Files.mismatch(origin.get(), copy) >= 0) {
                throw new UsageError("nothing written: " + origin.get() + " differs from its saved copy " + copy
                        + ". Name the one that counts with --" + option + ", or add --forget " + option);
            }
        } catch (IOException e) {
            throw new UsageError("cannot compare " + origin.get() + " with " + copy + ": " + FileErrors.reason(e), e);
        }
    }

    /**
     * Warns of what is lost if this run replaces or forgets that option's kept table. An instructor may think that a
     * second table adds to the first.
     *
     * @param loss the warning for the kept table, if it needs one
     */
    void warnOfLoss(String option, TableLayout layout, Function<Table, Optional<String>> loss) {
        Optional<Path> dropped = OptionsFolder.TABLE_ENDINGS.stream()
                .map(option::concat)
                .filter(filesToDrop::contains)
                .map(folder.path()::resolve)
                .filter(Files::exists)
                .findFirst();
        try {
            dropped.map(file -> Table.read(file, layout, warning -> {}))
                    .flatMap(loss)
                    .ifPresent(this::warn);
        } catch (UsageError e) {
            warn("this run drops an earlier table of --" + option + " that cannot be read: " + e.getMessage());
        }
    }

    private static Optional<String> droppedRows(Table earlier, Table table) {
        Set<String> dropped = rowsOf(earlier);
        dropped.removeAll(rowsOf(table));
        return Optional.of(table.source() + " replaces the earlier table. Lines that no longer count (" + dropped.size()
                        + "): " + Harmless.line(String.join("; ", dropped), Harmless.CHARS_MAX))
                .filter(any -> !dropped.isEmpty());
    }

    private static Set<String> rowsOf(Table table) {
        return table.rows().stream()
                .map(row -> row.cells().stream().filter(cell -> !cell.isEmpty()).collect(Collectors.joining(", ")))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The option's value, or else the kept one. A malformed kept number is a {@link UsageError}. */
    <T> Optional<T> value(String option, Optional<T> given, Function<String, T> parser) {
        Optional<String> kept = keepOrRecall(option, given);
        kept.ifPresent(text -> announceReuse(option, text));
        try {
            return given.or(() -> kept.map(parser));
        } catch (NumberFormatException e) {
            throw new UsageError(fileOf(option) + " has no number: delete it, or give --" + option, e);
        }
    }

    boolean flag(String option, boolean given) {
        return value(option, Optional.of(true).filter(any -> given), Boolean::valueOf)
                .orElse(false);
    }

    /** Keeps a given value, and returns empty. If none is given, returns the value kept from an earlier run. */
    Optional<String> keepOrRecall(String option, Optional<?> given) {
        given.ifPresent(value -> put(option, value));
        return given.isPresent() ? Optional.empty() : text(option);
    }

    /** The value that the folder had before this run. */
    Optional<String> text(String option) {
        return keptFile(option + ".txt").map(file -> TextFile.read(file).strip());
    }

    void put(String option, Object value) {
        filesToWrite.put(option + ".txt", (value + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The given seed, or else the kept one. Of a hidden seed, only the fingerprint is kept.
     *
     * @throws UsageError if the folder has a hidden seed, and this run has not the same one
     */
    Optional<Seed> seed(Optional<Seed> given) {
        // A migrated folder may know only that its seed was hidden. That is how each fingerprint begins.
        text("seed")
                .filter(kept -> kept.startsWith("hidden"))
                .filter(kept -> !given.map(Seed::toString).orElse("").startsWith(kept))
                .ifPresent(kept -> {
                    boolean other = given.filter(Seed::hidden).isPresent();
                    throw new UsageError(out() + " was graded with " + (other ? "another" : "a")
                            + " hidden seed: give that one with --hidden-seed FILE. To grade everybody again without"
                            + " it, add --forget hidden-seed");
                });
        return value("seed", given, kept -> Seed.of(Long.parseLong(kept)));
    }

    Path fileOf(String option) {
        return folder.fileOf(option);
    }

    private void announceReuse(String option, String value) {
        String notice = "using --" + option + " (" + value + ") of an earlier run. To drop it, add --forget " + option;
        if (option.equals("hint")) {
            warn(notice);
        } else {
            tell(notice);
        }
    }

    /** Saves the options of this run. Call it when all of them are checked. */
    void save() {
        if (!unknownNames.fitted().isEmpty()) {
            put(OptionsFolder.MATCHED_NAMES, String.join("\n", unknownNames.fitted()));
        }
        RecordedFolder saved = results().folder(OptionsFolder.NAME);
        filesToWrite.forEach((name, bytes) -> saved.write(name, file -> Files.write(file, bytes)));
        filesToDrop.stream().filter(name -> !filesToWrite.containsKey(name)).forEach(saved::delete);
    }
}
