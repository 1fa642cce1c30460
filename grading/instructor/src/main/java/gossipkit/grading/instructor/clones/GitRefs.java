package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.PathOrder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.ObjectId;

/** Reads HEAD, the branches and the reflogs of an untrusted clone. The caller must rule out symbolic links. */
final class GitRefs {

    private static final int FILES_MAX = 2_000;
    private static final int IDS_MAX = 20_000;
    private static final int FILE_BYTES_MAX = 5_000_000;
    private static final int BYTES_MAX = 50_000_000;
    private static final Pattern SYMBOLIC_REF = Pattern.compile("ref: (refs(?:/[^./\\\\][^/\\\\]*+)++)");
    private static final Pattern PACKED_REF = Pattern.compile("(?m)^(\\p{XDigit}{40}) (refs/.+)");
    private static final Pattern SHA_256 = Pattern.compile("(?im)^\\h*objectformat\\h*=\\h*sha256");
    private static final Pattern ONE_BRANCH = Pattern.compile("(?m)^\\h*fetch\\h*=\\h*\\+?refs/heads/[^*\\s]++$");

    /** A line of a reflog begins with two ids. The rest may be a URL with an access token, and is never shown. */
    private static final Pattern IDS = Pattern.compile("(?m)^\\p{XDigit}{40}(?: \\p{XDigit}{40})?");

    private static final Pattern BRANCH_NAME = Pattern.compile("refs/(?:heads|remotes)/(.+)");

    private final Path git;
    private final Map<String, String> refsInTables;
    /** Only searched for two facts, and never obeyed. */
    private final String configuration;

    private long bytesRead;

    GitRefs(Path git) throws IOException {
        this.git = git;
        configuration = text(git.resolve("config"));
        if (SHA_256.matcher(configuration).find()) {
            throw new UnusableException("uses SHA-256, and the kit reads only SHA-1: check out the commit that counts,"
                    + " and enter its late days as days in --adjust");
        }
        List<String> names = text(git.resolve("reftable/tables.list")).lines().toList();
        requireAtMost(names.size(), FILES_MAX);
        Reftables tables = new Reftables(this::charge);
        for (String name : names) {
            if (!name.matches("[\\w-]+\\.(ref|log)")) {
                throw new UnusableException("has a wrong name in reftable/tables.list: clone it again");
            }
            Path table = git.resolve("reftable").resolve(name);
            requireAtMost(Files.size(table), FILE_BYTES_MAX);
            tables.add(bytes(table));
        }
        refsInTables = tables.refs();
    }

    boolean isDetached() throws IOException {
        return !SYMBOLIC_REF.matcher(valueOf("HEAD")).matches();
    }

    /** The id of what is checked out; empty if that is a branch without a commit. */
    Optional<String> head() throws IOException {
        String head = valueOf("HEAD");
        Matcher branch = SYMBOLIC_REF.matcher(head);
        if (!branch.matches()) {
            return Optional.of(head);
        }
        String ref = branch.group(1);
        Stream<String> packed = text(git.resolve("packed-refs")).lines().filter(line -> line.endsWith(" " + ref));
        return Stream.concat(valueOf(ref).lines(), packed).findFirst().map(line -> line.split(" ")[0]);
    }

    /** Whether the clone was made with {@code --single-branch}, which {@code --depth} implies. */
    boolean fetchesOneBranch() {
        return ONE_BRANCH.matcher(configuration).find();
    }

    /** The id of each branch and tag, by its full name. */
    SortedMap<String, String> all() throws IOException {
        SortedMap<String, String> refs = new TreeMap<>();
        PACKED_REF
                .matcher(text(git.resolve("packed-refs")))
                .results()
                .forEach(line -> refs.put(line.group(2), line.group(1)));
        for (Path file : filesIn(git.resolve("refs"))) {
            refs.put(PathOrder.nameIn(git, file), text(file));
        }
        refs.putAll(refsInTables);
        refs.values().removeIf(id -> !ObjectId.isId(id));
        return refs;
    }

    /**
     * Maps the ids of branch tips, fetched commits and former tips to a phrase that says where each is. Former tips are
     * unknown in a clone with reftables.
     */
    Map<String, String> places() throws IOException {
        // The keys are strings: forged ObjectIds could all have one hash code, which makes a map slow.
        Map<String, String> places = new LinkedHashMap<>();
        all().forEach((name, id) -> {
            Matcher branch = BRANCH_NAME.matcher(name);
            if (branch.matches()) {
                addIds(id, Tips.onBranch(branch.group(1)), places);
            }
        });
        // A pull from a URL, which is how RepoBee clones, leaves no remote branch.
        addIds(text(git.resolve("FETCH_HEAD")), "fetched, but not checked out", places);
        for (String logs : List.of("logs/refs/heads", "logs/refs/remotes")) {
            for (Path log : filesIn(git.resolve(logs))) {
                addIds(text(log), Tips.FORMER_TIP, places);
            }
        }
        requireAtMost(places.size(), IDS_MAX);
        return places;
    }

    private static void addIds(String lines, String place, Map<String, String> places) {
        IDS.matcher(lines)
                .results()
                .flatMap(line -> Stream.of(line.group().split(" ")))
                .takeWhile(any -> places.size() <= IDS_MAX)
                .forEach(id -> places.putIfAbsent(id, place));
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            List<Path> files = all.filter(Files::isRegularFile)
                    .limit(FILES_MAX + 1)
                    .sorted(Comparator.comparing(file -> file.toString().replace('\\', '/')))
                    .toList();
            requireAtMost(files.size(), FILES_MAX);
            return files;
        }
    }

    private String valueOf(String ref) throws IOException {
        return refsInTables.isEmpty() ? text(git.resolve(ref)) : refsInTables.getOrDefault(ref, "");
    }

    private String text(Path file) throws IOException {
        return new String(bytes(file), StandardCharsets.UTF_8).strip();
    }

    private byte[] bytes(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX);
            charge(bytes.length);
            return bytes;
        }
    }

    private void charge(int bytes) throws UnusableException {
        bytesRead += bytes;
        requireAtMost(bytesRead, BYTES_MAX);
    }

    private static void requireAtMost(long count, int most) throws UnusableException {
        if (count > most) {
            throw new UnusableException("has too many branches to compare");
        }
    }
}
