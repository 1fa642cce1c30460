package gossipkit.grading.instructor.collect;

import gossipkit.grading.instructor.clones.Look;
import java.time.Instant;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a server says that a repository has, in one answer.
 *
 * @param defaultBranch empty if the server does not tell
 * @param objects the object of each branch and tag, by its full name
 * @param peeled the same, but with the object that an annotated tag leads to
 */
record Listing(String defaultBranch, SortedMap<String, String> objects, SortedMap<String, String> peeled) {

    private static final String BRANCHES = "refs/heads/";
    private static final String TAGS = "refs/tags/";
    private static final String PEELED = "^{}";
    private static final Pattern DEFAULT_BRANCH = Pattern.compile("(?dm)^ref: " + BRANCHES + "(.+)\tHEAD$");
    private static final Pattern REF = Pattern.compile("(?dm)^(\\p{XDigit}+)\t(refs/(?:heads|tags)/.+)$");
    private static final int SHA_1_CHARS = 40;

    /** Costs one connection. */
    static Listing of(RemoteUrl url, UserGit git) throws GitFailure {
        String text = git.connectingTo(url)
                .run("ls-remote", "--symref", "--", url.forGit(), "HEAD", BRANCHES + "*", TAGS + "*");
        SortedMap<String, String> objects = new TreeMap<>();
        SortedMap<String, String> peeled = new TreeMap<>();
        for (Matcher ref = REF.matcher(text); ref.find(); ) {
            if (ref.group(1).length() != SHA_1_CHARS) {
                throw new GitFailure("the repository uses SHA-256, and the kit reads only SHA-1");
            }
            // The line of an annotated tag comes before that of its target.
            String name = ref.group(2).replace(PEELED, "");
            objects.putIfAbsent(name, ref.group(1));
            peeled.put(name, ref.group(1));
        }
        Matcher head = DEFAULT_BRANCH.matcher(text);
        return new Listing(head.find() ? head.group(1) : "", objects, peeled);
    }

    /** The branches and tags that lead to none of those commits. */
    Listing without(Set<String> commits) {
        SortedMap<String, String> otherPeeled = new TreeMap<>(peeled);
        otherPeeled.values().removeIf(commits::contains);
        SortedMap<String, String> otherObjects = new TreeMap<>(objects);
        otherObjects.keySet().retainAll(otherPeeled.keySet());
        return new Listing(defaultBranch, otherObjects, otherPeeled);
    }

    /** That branch or tag alone, if it is listed. */
    Listing only(String ref) {
        String next = ref + "\0";
        return new Listing(defaultBranch, objects.subMap(ref, next), peeled.subMap(ref, next));
    }

    boolean isEmpty() {
        return objects.isEmpty();
    }

    /** @param commits tells which objects are commits. A tag may also lead to a file */
    Look asLook(Instant time, Set<String> commits) {
        return new Look(time, time, defaultBranch, below(BRANCHES, commits), below(TAGS, commits));
    }

    private SortedMap<String, String> below(String prefix, Set<String> commits) {
        SortedMap<String, String> tips = new TreeMap<>();
        peeled.forEach((name, id) -> {
            if (name.startsWith(prefix) && commits.contains(id)) {
                tips.put(name.substring(prefix.length()), id);
            }
        });
        return tips;
    }
}
