package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckMethod;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.tests.Checks;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Rejects a course whose own checks or mutants would not run or not count. It runs before each command. */
public final class CourseReview {

    private final CourseFolder course;
    private final Subjects subjects;
    private final KitFolder kit;

    public CourseReview(CourseFolder course, Subjects subjects) {
        this.course = course;
        this.subjects = subjects;
        this.kit = subjects.kit();
    }

    /** @throws UsageError about the first check that would not run, or would count for nothing */
    public void requireChecks() {
        for (String name : CourseFolder.labsIn(course.visibleChecks())) {
            Lab lab = Labs.defaults(name);
            // The course's classes come last, so that a repeated id is blamed on them and not on the kit's.
            List<Class<?>> checkClasses = CheckCatalogue.shownClasses(lab).stream()
                    .sorted(Comparator.comparing(ActiveCourse::has))
                    .toList();
            classesIn("gossipkit.tests." + lab).forEach(type -> requireRunnable(lab, type, checkClasses));
            requireNoFlaw(lab, course.visibleChecks());
            requireUniqueIds(checkClasses, some -> new CheckCatalogue(lab, some, List.of()));
        }
        for (String name : CourseFolder.labsIn(course.checks())) {
            Lab lab = Labs.defaults(name);
            List<Class<?>> checkClasses = CheckCatalogue.hiddenClasses(lab);
            hiddenClasses(lab).forEach(type -> requireRunnable(lab, type, checkClasses));
            requireNoFlaw(lab, course.checks());
            requireUniqueIds(checkClasses, some -> new CheckCatalogue(lab, CheckCatalogue.shownClasses(lab), some));
        }
    }

    private void requireNoFlaw(Lab lab, Path checks) {
        for (Flaw flaw : CheckClassesReview.review(kit, lab).flaws()) {
            if (flaw.file().startsWith(checks.resolve(lab.id()))) {
                throw refusal(flaw);
            }
        }
    }

    private Stream<Class<?>> hiddenClasses(Lab lab) {
        if (lab.project().hasHiddenTests()) {
            return lab.project().listed().classes(true).stream()
                    .filter(type -> type.getEnclosingClass() == null
                            && kit.sourceOf(type).startsWith(course.checks()));
        }
        return classesIn("gossipkit.tests." + lab + ".hidden");
    }

    /** The course's classes in and below that package, without its subpackage {@code hidden}. */
    private static Stream<Class<?>> classesIn(String packageName) {
        return ReflectionSupport.findAllClassesInPackage(
                        packageName, ActiveCourse::has, name -> !name.startsWith(packageName + ".hidden."))
                .stream()
                .sorted(Comparator.comparing(Class::getName));
    }

    private void requireRunnable(Lab lab, Class<?> type, List<Class<?>> checkClasses) {
        List<String> items = lab.items().stream().map(Item::id).toList();
        LabFileText source = LabFileText.read(kit.sourceOf(type));
        String declaration = "class " + type.getSimpleName();
        if (checkClasses.contains(type)) {
            for (String item : tasksOf(type)) {
                if (item.equals(Checks.GUARANTEES)) {
                    String problem = kit.sourceOf(type).startsWith(course.visibleChecks())
                            ? "a course cannot add a guarantee"
                            : "a guarantee cannot be hidden";
                    throw refusal(source.flaw(problem + ": name a task", "@Checks"));
                }
                if (item.isEmpty()) {
                    throw refusal(source.flaw("name the task of these checks: @Checks(\"TASK\")", "@Checks"));
                }
                requireAmong(items, "task", item, source, "@Checks");
            }
            if (Modifier.isAbstract(type.getModifiers())) {
                throw refusal(source.flaw(
                        "the checks of an abstract class cannot run. Write @Checks above each class that extends it instead",
                        declaration));
            }
        } else if (hasChecksThatDoNotRun(type, checkClasses)) {
            String remedy = type.isAnnotationPresent(Checks.class)
                    ? "Move the class from its subpackage into the folder above"
                    : "Write @Checks(\"TASK\") above the class; the tasks are " + String.join(", ", items);
            throw refusal(source.flaw("these checks would not run. " + remedy, declaration));
        }
    }

    private static List<String> tasksOf(Class<?> type) {
        Stream<String> ofClass =
                Stream.of(type.getAnnotation(Checks.class).value()).filter(task -> !task.isEmpty());
        return Stream.concat(ofClass, CheckMethod.in(type).stream().map(CheckMethod::task))
                .distinct()
                .sorted()
                .toList();
    }

    /** A class without {@code @Checks} runs only as a supertype or a group of checks of a class that has it. */
    private static boolean hasChecksThatDoNotRun(Class<?> type, List<Class<?>> checkClasses) {
        return Stream.of(type.getDeclaredMethods()).anyMatch(CheckMethod::isCheck)
                && checkClasses.stream().noneMatch(type::isAssignableFrom)
                && checkClasses.stream()
                        .flatMap(one -> CheckMethod.in(one).stream())
                        .noneMatch(check -> type.isAssignableFrom(check.owner()));
    }

    /** Adds the classes to a catalogue one by one, to find the class that repeats the id of a check. */
    private void requireUniqueIds(List<Class<?>> classes, Consumer<List<Class<?>>> catalogue) {
        for (int count = 1; count <= classes.size(); count++) {
            try {
                catalogue.accept(classes.subList(0, count));
            } catch (GraderFault refused) {
                throw refusal(
                        new Flaw(kit.sourceOf(classes.get(count - 1)), refused.getMessage() + ": rename your method"));
            }
        }
    }

    /** @throws UsageError about the first mutant that does not fit its lab */
    public void requireMutants() {
        if (course.diffs().isEmpty()) {
            return;
        }
        for (KnownMutant mutant : subjects.mutants().module().list()) {
            if (kit.diff(mutant).startsWith(course.mutants())) {
                requireFit(mutant, LabFileText.read(kit.diff(mutant)));
            }
        }
    }

    private void requireFit(KnownMutant mutant, LabFileText diff) {
        Lab lab = Labs.defaults(mutant.lab().id());
        requireAmong(lab.items().stream().map(Item::id).toList(), "task", mutant.declared(), diff, "\ndeclared:");
        requireAmong(lab.rules().stream().map(Rule::id).toList(), "rule", mutant.rule(), diff, "\nrule:");
        try {
            subjects.mutants().module().sources(mutant, kit.solution(lab));
        } catch (UsageError | IOException e) {
            String why = e instanceof UsageError misfit ? misfit.withoutFile() : e.getMessage();
            String repair = KitCommand.of("mutants", "--lab", lab, "--refresh");
            throw refusal(diff.flaw(why + ". If the reference has changed, run " + repair, "\n@@"));
        }
    }

    private static void requireAmong(List<String> known, String kind, String value, LabFileText file, String landmark) {
        if (!known.isEmpty() && !known.contains(value)) {
            String advice = NearestNames.orAll(value, known, "the " + kind + "s are");
            throw refusal(file.flaw("there is no " + kind + " \"" + value + "\"" + advice, landmark));
        }
    }

    private static UsageError refusal(Flaw flaw) {
        return new UsageError(flaw.file().toString(), flaw.line(), flaw.text());
    }
}
