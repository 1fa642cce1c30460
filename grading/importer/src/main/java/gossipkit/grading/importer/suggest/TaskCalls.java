package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records which methods the tests of each task call, in order to assign each suggested test to a task. */
final class TaskCalls {

    private final Map<String, List<Term>> byTask = new LinkedHashMap<>();

    void add(String task, List<Sequence> recorded) {
        List<Term> members = byTask.computeIfAbsent(task, first -> new ArrayList<>());
        recorded.forEach(sequence -> members.addAll(membersOf(sequence)));
    }

    boolean hasSeveralTasks() {
        return byTask.size() > 1;
    }

    /** Prefers a task that calls the test's last method, then most of its methods, then the least share of others. */
    String taskOf(Sequence test) {
        List<Term> used = membersOf(test);
        Comparator<List<Term>> fit = Comparator.comparing((List<Term> called) ->
                        called.contains(test.last().call().member()))
                .thenComparingLong(
                        called -> used.stream().filter(called::contains).count())
                .thenComparingDouble(
                        called -> called.stream().filter(used::contains).count() / Math.max(1.0, called.size()));
        return Collections.max(byTask.keySet(), Comparator.comparing(byTask::get, fit));
    }

    private static List<Term> membersOf(Sequence sequence) {
        return sequence.calls().stream().map(Term::member).distinct().toList();
    }
}
