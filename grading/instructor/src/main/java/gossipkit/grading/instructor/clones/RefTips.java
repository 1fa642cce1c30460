package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tips of a clone that the instructor has made, as its refs and reflogs tell them.
 *
 * @param named the tip of the branch that is graded in place of what is checked out
 */
record RefTips(GitHistory git, GitRefs refs, Optional<Commit> named) implements Tips {

    @Override
    public Commit head() throws IOException {
        if (named.isPresent()) {
            return named.get();
        }
        Optional<String> id = refs.head();
        if (id.isEmpty()) {
            throw places().isEmpty()
                    ? new UnusableException.Empty()
                    : new UnusableException("has no commit on its default branch: enter another as commit in --adjust");
        }
        return git.commit(id.get());
    }

    @Override
    public Map<Commit, String> places() throws IOException {
        Map<Commit, String> places = new LinkedHashMap<>();
        for (Map.Entry<String, String> place : refs.places().entrySet()) {
            git.find(place.getKey()).ifPresent(tip -> places.putIfAbsent(tip, place.getValue()));
        }
        return places;
    }

    /** The server's branch comes first, since a pull updates only the local one that is checked out. */
    @Override
    public Optional<Tips> ofBranch(String name) throws IOException {
        return first("refs/remotes/origin/" + name, "refs/heads/" + name, "refs/remotes/" + name)
                .map(tip -> new RefTips(git, refs, Optional.of(tip)));
    }

    @Override
    public Optional<Commit> tagged(String name) throws IOException {
        return first("refs/tags/" + name);
    }

    @Override
    public boolean isDetached() throws IOException {
        return refs.isDetached();
    }

    private Optional<Commit> first(String... names) throws IOException {
        Map<String, String> all = refs.all();
        Optional<String> id =
                Stream.of(names).filter(all::containsKey).map(all::get).findFirst();
        return id.isPresent() ? git.find(id.get()) : Optional.empty();
    }
}
