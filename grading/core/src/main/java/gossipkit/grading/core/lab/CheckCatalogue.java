package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.remote.testrunner.TestName;
import gossipkit.tests.Checks;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.ClassUtils;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * All checks, in the order of reports: by item as in the rubric, the essential ones first, the hidden ones last, then
 * by id, or for a first page as in lab.yaml. Reflection does not tell in which order methods were declared.
 */
public final class CheckCatalogue {

    private static final String PACKAGE = "gossipkit.tests.";
    private static final String HIDDEN = ".hidden";
    private static final String PAGE = ".page";
    private static final Comparator<CheckInfo> ORDER = Comparator.comparing(CheckInfo::item)
            .thenComparing(check -> !check.essential())
            .thenComparing(CheckInfo::hidden)
            .thenComparing(check -> check.lab().statementIds().indexOf(check.id()))
            .thenComparing(CheckInfo::id);

    private final Lab lab;
    private final List<CheckInfo> checks;
    private final List<CheckInfo> guarantees;
    private final List<CheckInfo> all;

    /**
     * @param lab whose checks they are
     * @param shown classes marked {@link Checks}
     * @param hidden others, of which learners are to know no more than what came of them
     * @throws GraderFault if one is not marked so, or two checks have one id
     */
    public CheckCatalogue(Lab lab, Collection<Class<?>> shown, Collection<Class<?>> hidden) {
        this.lab = lab;
        List<CheckInfo> ofLab =
                counted(shown.stream().flatMap(type -> checksIn(type, false))).toList();
        Set<String> taken = ofLab.stream().map(CheckInfo::id).collect(Collectors.toSet());
        all = withUsesApart(Stream.concat(
                        ofLab.stream(),
                        hidden.stream()
                                .flatMap(type -> counted(checksIn(type, true)))
                                .map(check -> taken.contains(check.id()) ? check.renamed("-hidden") : check)))
                .filter(this::belongsToMarking)
                .sorted(ORDER)
                .toList();
        Set<String> ids = new HashSet<>();
        for (CheckInfo check : all) {
            if (!ids.add(check.id())) {
                throw new GraderFault("two checks have the id " + check.id());
            }
        }
        // Only after the renaming, so that dropping a check changes no other check's id.
        List<CheckInfo> graded = all.stream()
                .filter(check -> !lab.terms().dropsCheck(check.id()))
                .toList();
        checks = graded.stream().filter(check -> !check.isGuarantee()).toList();
        guarantees =
                inOrderOfCard(graded.stream().filter(CheckInfo::isGuarantee).toList());
    }

    /** With {@code rules: page}, the page's properties take the place of the lab's detailed checks. */
    private boolean belongsToMarking(CheckInfo check) {
        if (!lab.marksByPage(check.item())) {
            return true;
        } else if (check.isGuarantee()) {
            return lab.decidesPass(check.id());
        }
        return lab.isPageProperty(check.id())
                || lab.onlySeeksSymptom(check.id())
                || check.essential()
                || check.hidden()
                || ActiveCourse.adds(lab.id(), check.type())
                || lab.exercise()
                        .determinism()
                        .filter(named -> named.check().equals(check.id()))
                        .isPresent();
    }

    /** If several classes use one contract for a task, the id of each use ends with its class. */
    private Stream<CheckInfo> withUsesApart(Stream<CheckInfo> found) {
        return found.collect(Collectors.groupingBy(CheckInfo::id)).values().stream()
                .flatMap(same -> same.size() == 1 ? same.stream() : namedByClass(same));
    }

    private Stream<CheckInfo> namedByClass(List<CheckInfo> same) {
        String id = same.get(0).id();
        boolean decides = lab.essential().contains(id)
                || lab.classicMistakes().stream()
                        .anyMatch(mistake -> mistake.checks().contains(id));
        if (decides && same.stream().allMatch(check -> check.source().isInherited())) {
            throw new GraderFault("two checks have the id " + id + ", which lab.yaml names");
        }
        return same.stream().map(check -> {
            String type = ClassUtils.getShortClassName(check.type()).replace('.', '_');
            return check.source().isInherited() ? check.renamed("-in-" + CheckInfo.kebab(type)) : check;
        });
    }

    private List<CheckInfo> inOrderOfCard(List<CheckInfo> found) {
        for (CheckInfo check : found) {
            if (check.hidden()) {
                throw new GraderFault("the check " + check.id() + " is hidden, but a guarantee cannot be");
            }
        }
        // The card of an earlier release lacks the newer guarantees, which then do not run.
        return lab.guarantees().stream()
                .flatMap(Guarantee::possibleChecks)
                .sorted(Comparator.comparing(id -> !lab.decidesPass(id)))
                .flatMap(id -> find(found, id).stream())
                .toList();
    }

    /**
     * The checks of that lab which come with the kit, and the instructor's hidden ones.
     *
     * @throws GraderFault if there is an item or a guarantee without checks: nobody is to lose points or to pass by that
     */
    public static CheckCatalogue of(Lab lab) {
        CheckCatalogue catalogue = unverified(lab);
        for (Item item : lab.items()) {
            if (catalogue.of(item).isEmpty() && !lab.withholds(item)) {
                throw new GraderFault("the kit is damaged: no check for task " + item.id() + " of the lab " + lab);
            }
        }
        for (String id : lab.statementIds()) {
            if (catalogue.check(id).isEmpty() && !lab.terms().dropsCheck(id)) {
                throw new GraderFault("the lab.yaml of " + lab + " has a statement without a check: " + id);
            }
        }
        for (String id : lab.guarantees().stream().flatMap(Guarantee::checks).toList()) {
            if (catalogue.check(id).isEmpty()) {
                throw new GraderFault("the lab.yaml of " + lab + " has a guarantee without a check: " + id);
            }
        }
        return catalogue;
    }

    /** The checks of a lab whose tasks may still lack some. */
    public static CheckCatalogue unverified(Lab lab) {
        return new CheckCatalogue(lab, shownClasses(lab), hiddenClasses(lab));
    }

    /** The checks that one engine finds in the class of that check, with the dropped ones: others may build on them. */
    public static List<CheckInfo> classOf(CheckInfo check) {
        TestName name = check.testName();
        return unverified(check.lab()).all.stream()
                .filter(other ->
                        other.item().equals(check.item()) && other.testName().isBeside(name))
                .toList();
    }

    /** The classes of that lab's checks that learners see. */
    public static List<Class<?>> shownClasses(Lab lab) {
        List<Class<?>> ofPage = lab.marking() == Marking.PAGE ? pageClasses(lab) : List.of();
        return Stream.concat(classesOf(lab, false).stream(), ofPage.stream()).toList();
    }

    /** The classes with the properties of that lab's first page. Other markings do not even load them. */
    public static List<Class<?>> pageClasses(Lab lab) {
        return classesIn(PACKAGE + lab + PAGE);
    }

    /** The classes of that lab's hidden checks. */
    public static List<Class<?>> hiddenClasses(Lab lab) {
        return classesOf(lab, true);
    }

    private static List<Class<?>> classesOf(Lab lab, boolean hidden) {
        if (!lab.isImported()) {
            return classesIn(PACKAGE + lab + (hidden ? HIDDEN : ""));
        }
        return lab.project().listed().classes(hidden).stream()
                .filter(type -> type.isAnnotationPresent(Checks.class))
                .toList();
    }

    private static List<Class<?>> classesIn(String packageName) {
        // JUnit searches the context class loader, and that of a pooled thread lacks the course.
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(CheckCatalogue.class.getClassLoader());
        try {
            return ReflectionSupport.findAllClassesInPackage(
                    packageName,
                    type -> type.isAnnotationPresent(Checks.class),
                    name -> name.lastIndexOf('.') == packageName.length());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Stream<CheckInfo> checksIn(Class<?> type, boolean hidden) {
        if (!type.isAnnotationPresent(Checks.class)) {
            throw new GraderFault(type.getName() + " is not marked @Checks");
        }
        return CheckMethod.in(type).stream()
                .filter(check -> !lab.terms().drops(check.task()))
                .map(check -> CheckInfo.of(
                        lab, itemOf(check), hidden || isCutFromHandout(check.owner(), check.method()), check, ""));
    }

    private Item itemOf(CheckMethod check) {
        String task = check.task();
        String type = check.type().getName();
        if (task.isEmpty()) {
            throw new GraderFault("the check " + check.method().getName() + " of " + type
                    + " names no task: write @Checks(\"TASK\") or @Check(task = \"TASK\", ...)");
        }
        return lab.item(task)
                .or(() -> Optional.of(Item.GUARANTEES).filter(none -> none.id().equals(task)))
                .orElseThrow(() -> new GraderFault(
                        type + " is about the task " + task + ", which the lab.yaml of " + lab + " does not have"));
    }

    private Stream<CheckInfo> counted(Stream<CheckInfo> found) {
        return lab.exercise()
                .imported()
                .map(card -> numbered(found).filter(check -> !card.leftOut().contains(check.id())))
                .orElse(found);
    }

    /** A visible test class of an imported lab may have hidden parts. */
    private static boolean isCutFromHandout(Class<?> type, Method method) {
        return type.getClassLoader() instanceof TestListingLoader tests
                && (tests.isHidden(type) || tests.isHidden(method));
    }

    /** Tests that were not written for the kit may be overloaded, or differ only as {@code addOne} and {@code add_one} do. */
    private static Stream<CheckInfo> numbered(Stream<CheckInfo> checks) {
        Map<String, Integer> seen = new HashMap<>();
        return checks.sorted(Comparator.comparing(check -> check.method().toString()))
                .map(check -> {
                    int number = seen.merge(check.id(), 1, Integer::sum);
                    return number == 1 ? check : check.renamed("-no" + number);
                });
    }

    /** Whose checks they are. */
    public Lab lab() {
        return lab;
    }

    /** All that earn points, those of the bonus last. */
    public List<CheckInfo> checks() {
        return checks;
    }

    /** Those that count for that item. */
    public List<CheckInfo> of(Item item) {
        return item.equals(Item.GUARANTEES)
                ? guarantees
                : checks.stream().filter(check -> check.item().equals(item)).toList();
    }

    /** The checks that name that rule, and can prevent a pass: those of the bonus cannot. */
    public List<CheckInfo> of(Rule rule) {
        return base().stream().filter(check -> check.rules().contains(rule)).toList();
    }

    /** Those of the guarantees, in the order of the card; first all that decide the pass. */
    public List<CheckInfo> guarantees() {
        return guarantees;
    }

    /** Those of the exercise itself. */
    public List<CheckInfo> base() {
        return checks.stream().filter(check -> !check.item().bonus()).toList();
    }

    /** Those of the bonus. */
    public List<CheckInfo> bonus() {
        return checks.stream().filter(check -> check.item().bonus()).toList();
    }

    /** The essential checks of the bonus's tasks. They tell whether it is begun, so dropped checks are among them. */
    public List<CheckInfo> bonusEssentials() {
        return all.stream()
                .filter(check -> check.item().bonus() && check.essential())
                .toList();
    }

    /** The checks of that task that the course drops. */
    public Stream<CheckInfo> dropped(Item task) {
        return all.stream()
                .filter(check -> check.item().equals(task) && lab.terms().dropsCheck(check.id()));
    }

    /** The check with that id. */
    public Optional<CheckInfo> check(String id) {
        return find(checks, id).or(() -> find(guarantees, id));
    }

    private static Optional<CheckInfo> find(List<CheckInfo> checks, String id) {
        return checks.stream().filter(check -> check.id().equals(id)).findFirst();
    }
}
