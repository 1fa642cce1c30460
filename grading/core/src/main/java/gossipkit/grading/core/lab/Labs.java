package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The labs of this kit. */
public final class Labs {

    /** The one that is meant where none is named. */
    public static final String FLAGSHIP = "swim";

    private static final Pattern NAME = Pattern.compile(LabName.REGEX);
    private static final String FOLDER = "gossipkit/tests/";
    private static final String CARD = "/lab.yaml";
    private static final Map<String, CardNode> CARDS = new ConcurrentHashMap<>();
    private static final Map<String, Lab> READ = new ConcurrentHashMap<>();

    private static final Map<String, Lab> SET = new ConcurrentHashMap<>();
    private static CourseSettings settings;
    private static List<String> namesOfKit;
    private static JavaSetting java;

    private Labs() {}

    /** The lab that is meant where none is named: in a kit without it, the first one. */
    public static Lab flagship() {
        return has(FLAGSHIP) ? of(FLAGSHIP) : all().get(0);
    }

    /** Whether there is a lab of that name. */
    public static boolean has(String id) {
        return NAME.matcher(id).matches() && Labs.class.getResource("/" + FOLDER + id + CARD) != null;
    }

    /**
     * The lab of that name, as the course sets it.
     *
     * @throws UsageError if there is none, or its card or the course's settings are wrong
     */
    public static synchronized Lab of(String id) {
        Lab card = defaults(id);
        return SET.computeIfAbsent(id, name -> settings().applyTo(card).withVisiblePoints());
    }

    /**
     * Reads the settings of the course, if there is one.
     *
     * @throws UsageError if they are wrong
     */
    public static synchronized CourseSettings settings() {
        if (settings == null) {
            settings = parse(ActiveCourse.settings());
        }
        return settings;
    }

    /**
     * Replaces the course's settings in this process by a newer text of {@code course.yaml}.
     *
     * @throws UsageError if the text is wrong, or sets another Java release or other rules; nothing changes then
     */
    public static synchronized void reload(String text) {
        JavaSetting edited = new JavaSetting(settingsFile(), text);
        if (names().stream().anyMatch(lab -> edited.of(lab) != java().of(lab))) {
            throw new UsageError(settingsFile() + " now sets another Java release: start this command again");
        }
        if (names().stream()
                .map(Labs::defaults)
                .anyMatch(lab -> !AddedRules.read(settingsFile(), text, lab).equals(lab.addedRules()))) {
            throw new UsageError(settingsFile() + " now adds other rules: start this command again");
        }
        settings = parse(Optional.of(text));
        SET.clear();
    }

    private static CourseSettings parse(Optional<String> text) {
        return CourseSettings.read(
                settingsFile(), text.orElse(""), text.isEmpty() ? List.of() : names(), Labs::defaults);
    }

    private static String settingsFile() {
        return ActiveCourse.folder().map(course -> course.settings().toString()).orElse(CourseFolder.SETTINGS);
    }

    /** The Java releases that the course set when this process started. */
    public static synchronized JavaSetting java() {
        if (java == null) {
            java = new JavaSetting(settingsFile(), ActiveCourse.settings().orElse(""));
        }
        return java;
    }

    /**
     * The lab of that name as its card has it, but with the course's Java release and added rules.
     *
     * @throws UsageError if there is none, or its card is wrong
     */
    public static Lab defaults(String id) {
        if (!has(id)) {
            throw new UsageError("no lab \"" + id + "\": there are " + String.join(", ", names()));
        }
        JavaRelease release = java().of(id);
        return READ.computeIfAbsent(id, name -> {
            Lab lab = LabCard.read(card(name), ProjectJar.onClassPath(name)).with(release);
            return lab.withAddedRules(
                    AddedRules.read(settingsFile(), ActiveCourse.settings().orElse(""), lab));
        });
    }

    /**
     * The lab with all its tasks, and with all checks that its reference must pass. An added rule may contradict any
     * check that the course drops or does not run, so such a lab lacks those.
     *
     * @throws UsageError if there is none, or its card is wrong
     */
    public static Lab whole(String id) {
        Lab all = defaults(id);
        if (all.addedRules().isEmpty()) {
            return all;
        }
        Lab ofCourse = of(id);
        return withChecksOf(ofCourse, all).without(ofCourse.terms().droppedChecks());
    }

    /** That lab with all its tasks, and with the checks that its marking runs. */
    public static Lab wholeInMarkingOf(Lab lab) {
        return withChecksOf(lab, whole(lab.id()));
    }

    private static Lab withChecksOf(Lab marked, Lab lab) {
        return marked.marking() == Marking.PAGE ? lab.with(Marking.PAGE) : lab;
    }

    /** The parsed card of a lab that exists. */
    public static CardNode card(String id) {
        return CARDS.computeIfAbsent(
                id, name -> CardNode.read(cardFile(name), Resource.text(Labs.class, "/" + FOLDER + name + CARD)));
    }

    /** For errors. The card of a course's own lab is a file that its instructor edits. */
    private static String cardFile(String id) {
        return ActiveCourse.folder()
                .filter(course -> ActiveCourse.owns(id))
                .map(course -> course.card(id).toString())
                .orElse(id + CARD);
    }

    /** All of them, in the order of the course. */
    public static List<Lab> all() {
        return names().stream()
                .map(Labs::of)
                .sorted(Comparator.comparingInt(Lab::place))
                .toList();
    }

    /** All labs with all their tasks, for a command that judges a lab's checks and not a learner. */
    public static List<Lab> allWhole() {
        return all().stream().map(lab -> whole(lab.id())).toList();
    }

    /** The names of all of them, in the order of the alphabet. */
    public static List<String> names() {
        Stream<String> ofCourse = ActiveCourse.folder().stream().flatMap(course -> course.ownLabs().stream());
        return Stream.concat(namesOfKit().stream(), ofCourse.filter(Labs::has))
                .sorted()
                .toList();
    }

    /** The names of the labs for which the course has settings, checks or a folder. None without a course. */
    public static List<String> namesOfCourse() {
        Stream<String> withFiles = ActiveCourse.folder().stream()
                .flatMap(course ->
                        Stream.of(course.labs(), course.checks(), course.visibleChecks(), course.references()))
                .flatMap(folder -> CourseFolder.labsIn(folder).stream());
        return Stream.concat(settings().labs().stream(), withFiles)
                .filter(Labs::has)
                .distinct()
                .sorted()
                .toList();
    }

    /** Without those of a course folder. Each has a folder beside the checks of the others. */
    public static synchronized List<String> namesOfKit() {
        if (namesOfKit == null) {
            namesOfKit = readNamesOfKit();
        }
        return namesOfKit;
    }

    private static List<String> readNamesOfKit() {
        List<String> names = new ArrayList<>();
        try {
            CodeSources.read(CodeSources.of(Check.class), root -> {
                for (Path folder : PathOrder.list(root.resolve(FOLDER), Files::isDirectory)) {
                    names.add(folder.getFileName().toString());
                }
            });
        } catch (IOException e) {
            throw new GraderFault("the labs of this kit cannot be read: " + e, e);
        }
        return names.stream().filter(Labs::has).toList();
    }
}
