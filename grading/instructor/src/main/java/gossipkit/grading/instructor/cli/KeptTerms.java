package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Options;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.classroom.table.Layout;
import gossipkit.grading.instructor.classroom.table.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The options that change marks, as a results folder keeps them: a file for each, which counts until it is deleted. */
final class KeptTerms {

    private static final List<String> TABLE_ENDINGS = List.of(".csv", ".xlsx");

    private final Path out;
    private final Path folder;
    private final Consumer<String> notices;
    private final Map<String, byte[]> given = new TreeMap<>();
    private final List<String> replaced = new ArrayList<>();

    KeptTerms(Path out, Consumer<String> notices) {
        this.out = out;
        this.folder = out.resolve("terms");
        this.notices = notices;
    }

    Path out() {
        return out;
    }

    void tell(String notice) {
        notices.accept(notice);
    }

    /**
     * The table that the option names, or else the kept one.
     *
     * @throws UsageError if it cannot be read
     */
    Optional<Table> table(String option, Optional<Path> named, Layout layout) {
        List<String> names = TABLE_ENDINGS.stream().map(option::concat).toList();
        if (named.isEmpty()) {
            Optional<Path> kept =
                    names.stream().map(folder::resolve).filter(Files::exists).findFirst();
            kept.ifPresent(file -> tellOfUse(option, file));
            return kept.map(file -> Table.read(file, layout, notices));
        }
        Path file = named.get();
        Table table = Table.read(file, layout, notices);
        String ending = TABLE_ENDINGS.stream()
                .filter(file.toString()::endsWith)
                .findFirst()
                .orElse(".csv");
        try {
            given.put(option + ending, Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
        replaced.addAll(names);
        return Optional.of(table);
    }

    /**
     * The value of the option, or else the kept one.
     *
     * @throws UsageError if the parser finds no number in the kept one
     */
    <T> Optional<T> value(String option, Optional<T> named, Function<String, T> parser) {
        Optional<String> kept = omitted(option, named);
        kept.ifPresent(text -> tellOfUse(option + " (" + text + ")", fileOf(option)));
        try {
            return named.or(() -> kept.map(parser));
        } catch (NumberFormatException e) {
            throw new UsageError(fileOf(option) + " has no number: delete it, or give --" + option, e);
        }
    }

    /** Whether the option is given, or kept. */
    boolean flag(String option, boolean named) {
        return value(option, Optional.of(true).filter(any -> named), Boolean::valueOf)
                .orElse(false);
    }

    /** Keeps the value of an option. If it has none now, returns the one that it had before. */
    Optional<String> omitted(String option, Optional<?> named) {
        named.ifPresent(value -> given.put(option + ".txt", (value + "\n").getBytes(StandardCharsets.UTF_8)));
        return Optional.of(fileOf(option))
                .filter(file -> named.isEmpty() && Files.exists(file))
                .map(file -> TextFile.read(file).strip());
    }

    /** The seed of this run. Of a hidden seed, only the fingerprint is kept. */
    Seed seed(Options.AnySeed option) {
        Seed seed = option.seed();
        Optional<Seed> named = Optional.of(seed).filter(any -> option.isGiven());
        if (omitted("seed", named).filter(kept -> kept.startsWith("hidden")).isPresent()) {
            tell("an earlier run had --hidden-seed and this one has not, so the marks may differ");
            return seed;
        }
        return value("seed", named, kept -> Seed.of(Long.parseLong(kept))).orElse(seed);
    }

    Path fileOf(String option) {
        return folder.resolve(option + ".txt");
    }

    private void tellOfUse(String option, Path file) {
        tell("using --" + option + " of an earlier run. To drop it, delete " + file);
    }

    /** Saves the options of this run. Call it when all of them are checked. */
    void save() {
        given.forEach((name, bytes) -> new OutputFolder(folder).write(name, file -> Files.write(file, bytes)));
        replaced.stream()
                .filter(name -> !given.containsKey(name))
                .forEach(name -> new OutputFolder(folder).delete(name));
    }
}
