package gossipkit.grading.mutation;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * A file that caches slow results, such as the grades of mutants. Its header holds a hash of the checks; if that hash
 * differs, the file counts as empty. Each result is a line with an id, a checksum and JSON. The checksum covers the
 * line, the checked code and the checks, so a stale line stays stale even if the header is rewritten.
 */
public final class ResultStore {

    private static final int CHECKSUM_DIGITS = 12;
    private static final Pattern ENTRY = Pattern.compile("(?s)(.+?) (\\p{XDigit}{" + CHECKSUM_DIGITS + "}) (\\{.*)");

    private final Path file;
    private final String checksHash;
    private final String header;
    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final SortedMap<String, Entry> entriesIncludingStale = new TreeMap<>();

    private record Entry(String checksum, String json) {}

    /**
     * Reads the file, if it exists.
     *
     * @param comment the file's description, in lines that begin with {@code #}
     * @param checksHash the hash of everything that all its results depend on
     */
    public ResultStore(Path file, String comment, String checksHash) {
        this.file = file;
        this.checksHash = checksHash;
        String checksLine = "checks " + checksum(checksHash);
        this.header = comment + checksLine + "\n";
        List<String> lines = read(file);
        lines.stream()
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .forEach(line -> entriesIncludingStale.put(line.group(1), new Entry(line.group(2), line.group(3))));
        // After a merge, a file may have two header lines, and results for either hash.
        if (lines.stream().filter(line -> line.matches("checks \\w+")).toList().equals(List.of(checksLine))) {
            entries.putAll(entriesIncludingStale);
        }
    }

    public static Path inCache(KitFolder kit, Lab lab, String name) {
        return cache(kit).resolve(lab.id()).resolve((name + lab.marking().suffixOfChecks()).replace(' ', '-') + ".txt");
    }

    /**
     * The folder for disposable results; {@code mvn clean} empties it in a checkout. Throws a {@link UsageError} if an
     * installed kit cannot write to its cache.
     */
    public static Path cache(KitFolder kit) {
        if (kit.isInstalled() && !kit.canWriteCache()) {
            throw new UsageError(
                    "cannot write to the cache " + kit.cache() + ": set XDG_CACHE_HOME to a folder of your own");
        }
        return kit.cache().resolve("mutation");
    }

    private static List<String> read(Path file) {
        try {
            return TextFile.contentOf(file).lines().toList();
        } catch (IOException missingOrUnreadable) {
            return List.of();
        }
    }

    /** Empty if the result is missing, edited or stale. {@code codeHash} covers what this result alone depends on. */
    public <T extends Record> Optional<T> find(String id, String codeHash, Class<T> type) {
        return Optional.ofNullable(entries.get(id))
                .filter(entry -> entry.checksum().equals(checksum(checksHash, id, codeHash, entry.json())))
                .flatMap(entry -> parse(entry, type));
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The result that the file had when it was read, even if stale. Use it only as a hint for what to run first. */
    <T extends Record> Optional<T> findEarlier(String id, Class<T> type) {
        return Optional.ofNullable(entriesIncludingStale.get(id)).flatMap(entry -> parse(entry, type));
    }

    private static <T extends Record> Optional<T> parse(Entry entry, Class<T> type) {
        try {
            return Optional.of(WireText.read(entry.json(), type));
        } catch (JacksonException anotherFormat) {
            return Optional.empty();
        }
    }

    /** The stored result. If there is none, computes and stores it. */
    public <T extends Record> T get(String id, String codeHash, Class<T> type, Supplier<T> computing) {
        return find(id, codeHash, type).orElseGet(() -> {
            T result = computing.get();
            put(id, codeHash, result);
            return result;
        });
    }

    /** Writes the file at once, so that an interrupted run resumes. */
    void put(String id, String codeHash, Record result) {
        String json = WireText.of(result);
        entries.put(id, new Entry(checksum(checksHash, id, codeHash, json), json));
        write();
    }

    void retain(Collection<String> ids) {
        if (entries.keySet().retainAll(ids)) {
            write();
        }
    }

    private void write() {
        StringBuilder text = new StringBuilder(header);
        entries.forEach((id, entry) -> text.append(id + " " + entry.checksum() + " " + entry.json() + "\n"));
        OutputFolder.writeFile(file, text.toString());
    }

    private static String checksum(String... parts) {
        Sha256 hash = new Sha256();
        List.of(parts).forEach(hash::addPart);
        return hash.hex().substring(0, CHECKSUM_DIGITS);
    }
}
