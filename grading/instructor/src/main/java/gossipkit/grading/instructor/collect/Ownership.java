package gossipkit.grading.instructor.collect;

import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings the recorded owners of repositories up to date with this run's roster, which may be one section of several. */
final class Ownership {

    /** Each section's roster may number its rows. */
    private static final Pattern ROW_NUMBER = Pattern.compile("\\d{1,3}");

    private final Targets targets;
    private final Set<Owner> withRepository;
    private final Map<String, List<Owner>> byId = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, List<Owner>> byName = new HashMap<>();

    Ownership(Targets targets) {
        this.targets = targets;
        this.withRepository = targets.all().stream()
                .flatMap(target -> target.owners().stream())
                .collect(Collectors.toSet());
        for (Owner learner : targets.cohort()) {
            learner.ids()
                    .forEach(id ->
                            byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(learner));
            byName.computeIfAbsent(nameKey(learner), _ -> new ArrayList<>()).add(learner);
        }
    }

    /** @param target empty if this run does not collect that repository */
    CollectedRepository update(CollectedRepository record, Optional<Target> target) {
        List<Owner> stated = target.map(Target::owners).orElse(List.of());
        Stream<Owner> kept = record.owners().stream()
                .filter(owner ->
                        !stated.contains(owner) && onRoster(owner).stream().noneMatch(withRepository::contains));
        List<Owner> owners = Stream.concat(kept, stated.stream()).toList();
        if (owners.isEmpty()) {
            return record.withOwners(owners, Optional.empty());
        }
        return record.withOwners(
                owners,
                target.isPresent() && targets.statesTeams() ? target.get().team() : record.team());
    }

    /** The owners whom that update has removed. */
    List<Owner> removed(CollectedRepository before, CollectedRepository after) {
        return before.owners().stream()
                .filter(owner -> !after.owners().contains(owner)
                        && onRoster(owner).stream().noneMatch(after.owners()::contains))
                .toList();
    }

    /** An id decides. A name does only where one of the two rosters has no id but the login, which may be corrected. */
    private List<Owner> onRoster(Owner recorded) {
        List<Owner> withId = recorded.ids().stream()
                .flatMap(id -> byId.getOrDefault(id, List.of()).stream()
                        .filter(learner -> !ROW_NUMBER.matcher(id).matches()
                                || nameKey(learner).equals(nameKey(recorded))))
                .toList();
        if (!withId.isEmpty() || recorded.name().isEmpty()) {
            return withId;
        }
        return byName.getOrDefault(nameKey(recorded), List.of()).stream()
                .filter(learner -> hasOnlyLogin(learner) || hasOnlyLogin(recorded))
                .toList();
    }

    private static boolean hasOnlyLogin(Owner owner) {
        return owner.ids().stream()
                .allMatch(id -> id.equalsIgnoreCase(owner.login().orElse("")));
    }

    /** Platforms order the parts of a name differently. */
    private static String nameKey(Owner owner) {
        return NormalizedWords.of(owner.name()).stream().sorted().collect(Collectors.joining(" "));
    }
}
