package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tips of a repository as {@code collect} has seen them. A forced push removes none of them.
 *
 * @param graded finds the tip of the graded branch in a look
 */
record LookTips(GitHistory git, List<Look> looks, Function<Look, Optional<String>> graded) implements Tips {

    LookTips(GitHistory git, List<Look> looks) {
        this(git, looks, Look::head);
    }

    @Override
    public Commit head() throws IOException {
        return headsFrom(Instant.MAX).getFirst();
    }

    @Override
    public List<Commit> headsFrom(Instant time) throws IOException {
        Set<Commit> heads = new LinkedHashSet<>();
        for (Look look : looks.reversed()) {
            Optional<String> id = graded.apply(look);
            Optional<Commit> tip = id.isPresent() ? git.find(id.get()) : Optional.empty();
            if (tip.isPresent()) {
                heads.add(tip.get());
                if (look.first().isBefore(time)) {
                    break;
                }
            }
        }
        if (heads.isEmpty()) {
            throw looks.stream().allMatch(look -> look.branches().isEmpty())
                    ? new UnusableException.Empty()
                    : new UnusableException("has no commit on its default branch: enter another as commit in --adjust");
        }
        return git.withoutAncestors(heads);
    }

    @Override
    public Map<Commit, String> places() throws IOException {
        Map<Commit, String> places = new LinkedHashMap<>();
        for (Look look : looks.reversed()) {
            for (Map.Entry<String, String> branch : look.branches().entrySet()) {
                String place = look == looks.getLast() ? Tips.onBranch(branch.getKey()) : FORMER_TIP;
                git.find(branch.getValue()).ifPresent(tip -> places.putIfAbsent(tip, place));
            }
        }
        return places;
    }

    @Override
    public Optional<Tips> ofBranch(String name) {
        return Stream.of(name, name.replaceFirst("^origin/", ""))
                .filter(branch ->
                        looks.stream().anyMatch(look -> look.branches().containsKey(branch)))
                .findFirst()
                .map(branch -> new LookTips(
                        git, looks, look -> Optional.ofNullable(look.branches().get(branch))));
    }

    @Override
    public Optional<Commit> tagged(String name) throws IOException {
        Optional<Look> last = looks.reversed().stream()
                .filter(look -> look.tags().containsKey(name))
                .findFirst();
        return last.isPresent() ? git.find(last.get().tags().get(name)) : Optional.empty();
    }
}
