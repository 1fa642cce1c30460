package gossipkit.grading.instructor.importing;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.Relocation;
import gossipkit.grading.instructor.importing.Exercise.Role;
import gossipkit.tests.Checks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java files of the lab that an exercise becomes, by their paths in its folder. */
final class LabSources {
    private final String lab;
    private final Exercise exercise;
    private final List<Task> tasks;

    private final SortedMap<String, String> files = new TreeMap<>();

    private LabSources(String lab, Exercise exercise, List<Task> tasks) {
        this.lab = lab;
        this.exercise = exercise;
        this.tasks = tasks;
    }

    static SortedMap<String, String> of(String lab, Exercise exercise, List<Task> tasks, boolean includeDisabled) {
        LabSources sources = new LabSources(lab, exercise, tasks);
        exercise.with(Role.LEARNERS, Role.HELPER).forEach(one -> sources.add("solution", one, one.text()));
        exercise.with(Role.TEST).forEach(test -> sources.add("tests", test, sources.asCheck(test, includeDisabled)));
        Set<String> constants = sources.constants();
        exercise.with(Role.LEARNERS)
                .forEach(one -> sources.add("tests", one, exercise.skeleton(one).stub(constants)));
        exercise.with(Role.GIVEN).forEach(one -> sources.add("tests", one, one.text()));
        sources.addStarter();
        return sources.files;
    }

    /** The named packages that the exercise and its starter were written in. */
    static SortedSet<String> packages(Exercise exercise) {
        return Stream.concat(Stream.of(exercise.folder()), exercise.starter().stream())
                .flatMap(folder -> folder.sources().stream())
                .map(Source::packageName)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static String folder(String module, String lab) {
        return module + "/src/main/java/gossipkit/" + module + "/" + lab + "/";
    }

    /** The types of the teacher's starter that learners get: those that the exercise has too, and all that they use. */
    static List<Source> ofStarter(Exercise exercise) {
        List<Source> known = exercise.with(Role.LEARNERS, Role.GIVEN).stream()
                .flatMap(one -> exercise.inStarter(one).stream())
                .toList();
        return exercise.starter().map(folder -> folder.reachedFrom(known)).orElse(List.of());
    }

    private void add(String module, Source type, String text) {
        String moved = new Relocation(
                        new ProjectOutline(
                                "gossipkit." + module + "." + lab + ".Main",
                                List.of(),
                                List.of(),
                                List.of(),
                                true,
                                true,
                                false),
                        Stream.concat(packages(exercise).stream(), Stream.of("unnamed"))
                                .toList())
                .move(text);
        // Elsewhere lines keep their numbers, so that messages fit the teacher's own files.
        files.put(folder(module, lab) + type.name() + ".java", module.equals("exercise") ? tidied(moved) : moved);
    }

    private String tidied(String text) {
        return text.replaceFirst("^(package \\S+;) \\s*", "$1\n\n")
                .replaceAll("import gossipkit\\.exercise\\." + lab + "\\.\\w+;\n", "");
    }

    private void addStarter() {
        Exercise.requireDistinctNames(ofStarter(exercise));
        for (Source begun : ofStarter(exercise)) {
            String whole = ExerciseFolder.read(begun.file());
            // With the imports that the learner will need, unless the file must be split.
            add("exercise", begun, Source.in(begun.file(), whole).size() == 1 ? whole : begun.text());
        }
        for (Source given : exercise.with(Role.GIVEN)) {
            if (exercise.inStarter(given).filter(given::hasSameCode).isEmpty()) {
                add("exercise", given, given.text());
            }
        }
        if (exercise.starter().isEmpty()) {
            exercise.with(Role.LEARNERS)
                    .forEach(one ->
                            add("exercise", one, exercise.skeleton(one).starter(member -> taskOf(one, member))));
        } else if (exercise.inStarter(exercise.mainClass()).isEmpty()) {
            throw exercise.mainClass()
                    .refusal("is not in the starter, "
                            + exercise.starter().get().root() + ": add it there, or leave out --starter");
        }
    }

    /** A member belongs to the first task that names it and its class, or else it alone, or else to the last task. */
    private int taskOf(Source owner, String member) {
        return tasks.stream()
                .filter(task -> task.words().contains(member))
                .min(Comparator.comparing(task -> !task.words().contains(owner.name())))
                .map(task -> tasks.indexOf(task) + 1)
                .orElse(tasks.size());
    }

    /** The names in annotations and case labels, where Java demands constants. */
    private Set<String> constants() {
        return exercise.with(Role.TEST, Role.GIVEN).stream()
                .flatMap(one -> exercise.tree(one).nodes().stream())
                .map(TreePath::getLeaf)
                .flatMap(node -> node instanceof CaseTree label
                        ? label.getExpressions().stream()
                        : Stream.of(node).filter(AnnotationTree.class::isInstance))
                .flatMap(node -> Source.wordsIn(node.toString()).stream())
                .collect(Collectors.toSet());
    }

    private String asCheck(Source test, boolean includeDisabled) {
        JavaText source = exercise.tree(test);
        int start = source.start(source.types().get(0));
        List<JavaText.Edit> edits = new ArrayList<>();
        tasks.stream()
                .filter(task -> task.test().equals(test))
                .forEach(task -> edits.add(
                        new JavaText.Edit(start, start, "@" + Checks.class.getName() + "(\"" + task.id() + "\") ")));
        for (TreePath node : source.nodes()) {
            if (includeDisabled
                    && node.getLeaf() instanceof AnnotationTree mark
                    && mark.getAnnotationType().toString().matches("(.*\\.)?(Disabled|Ignore)")) {
                edits.add(source.replacing(mark, ""));
            }
        }
        return source.with(edits);
    }
}
