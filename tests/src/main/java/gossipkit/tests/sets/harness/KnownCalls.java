package gossipkit.tests.sets.harness;

import gossipkit.tests.sets.harness.Workload.Action;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The calls of a {@link Workload} that a replica or message surely knows of, and all that it may know of. */
record KnownCalls(Set<Call> surely, Set<Call> perhaps) {

    record Call(int number, Action action, String element) {}

    KnownCalls() {
        this(new HashSet<>(), new HashSet<>());
    }

    void learn(KnownCalls other) {
        surely.addAll(other.surely);
        perhaps.addAll(other.perhaps);
    }

    KnownCalls about(String element) {
        KnownCalls part = new KnownCalls(new HashSet<>(surely), new HashSet<>(perhaps));
        part.perhaps.removeIf(call -> !call.element().equals(element));
        part.surely.retainAll(part.perhaps);
        return part;
    }

    /** The elements with an add that no remove can have seen. Each removal is what one remove call knew of. */
    Set<String> surelyPresent(List<KnownCalls> removals) {
        Set<Call> kept = new HashSet<>(surely);
        removals.forEach(removal -> kept.removeAll(removal.perhaps));
        return addedBy(kept);
    }

    /** A remove's delta omits adds that were removed earlier, so it counts only if earlier calls are known too. */
    Set<String> surelyRemoved(List<KnownCalls> removals) {
        Set<Call> kept = new HashSet<>(perhaps);
        removals.stream().map(KnownCalls::surely).filter(surely::containsAll).forEach(kept::removeAll);
        Set<String> removed = addedBy(surely);
        removed.removeAll(addedBy(kept));
        return removed;
    }

    long count(Action action) {
        return surely.stream().filter(call -> call.action() == action).count();
    }

    private static Set<String> addedBy(Set<Call> calls) {
        return calls.stream()
                .filter(call -> call.action() == Action.ADD)
                .map(Call::element)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
