package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.jgit.lib.Repository;

/**
 * The refs of a local repository, all in git's file {@code packed-refs}. Git itself would make a file and a lock for each
 * ref. Then a kill leaves locks behind, and names such as {@code a} and {@code a/b}, {@code A} or {@code con} clash.
 */
record PackedRefs(Path gitFolder) {

    private static final String FILE = "packed-refs";
    private static final String SEEN = "refs/seen/";
    private static final String BRANCHES = "refs/remotes/origin/";
    private static final String TAGS = "refs/tags/";
    private static final Pattern REF = Pattern.compile("(?dm)^(\\p{XDigit}{40}) (.+)$");

    boolean exist() {
        return Files.exists(gitFolder.resolve(FILE));
    }

    /** Each commit that was ever a tip. The repository has its whole history. */
    Set<String> seen() throws IOException {
        return read().entrySet().stream()
                .filter(ref -> ref.getKey().startsWith(SEEN))
                .map(Map.Entry::getValue)
                .collect(Collectors.toSet());
    }

    /** Keeps those commits for ever. */
    void keep(Set<String> commits) throws IOException {
        change(refs -> commits.forEach(commit -> refs.put(SEEN + commit, commit)));
    }

    /** Keeps the look's commits for ever, and shows its branches and tags in place of the earlier ones. */
    void show(Look look) throws IOException {
        change(refs -> {
            refs.keySet().removeIf(name -> name.startsWith(BRANCHES) || name.startsWith(TAGS));
            look.tips().forEach(commit -> refs.put(SEEN + commit, commit));
            look.branches().forEach((name, commit) -> refs.put(BRANCHES + name, commit));
            look.tags().forEach((name, commit) -> refs.put(TAGS + name, commit));
            // Git refuses the whole file for one bad name.
            refs.keySet().removeIf(name -> !Repository.isValidRefName(name));
        });
    }

    private void change(Consumer<SortedMap<String, String>> edit) throws IOException {
        SortedMap<String, String> before = read();
        SortedMap<String, String> after = new TreeMap<>(before);
        edit.accept(after);
        if (!exist() || !after.equals(before)) {
            new OutputFolder(gitFolder)
                    .write(
                            FILE,
                            after.entrySet().stream()
                                    .map(ref -> ref.getValue() + " " + ref.getKey() + "\n")
                                    .collect(Collectors.joining()));
        }
    }

    private SortedMap<String, String> read() throws IOException {
        SortedMap<String, String> refs = new TreeMap<>();
        if (exist()) {
            REF.matcher(new String(Files.readAllBytes(gitFolder.resolve(FILE)), StandardCharsets.UTF_8))
                    .results()
                    .forEach(ref -> refs.put(ref.group(2), ref.group(1)));
        }
        return refs;
    }
}
