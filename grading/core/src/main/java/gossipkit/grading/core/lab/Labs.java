package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The labs of this kit. */
public final class Labs {

    /** The one that is meant where none is named. */
    public static final String FLAGSHIP = "swim";

    private static final Pattern NAME = Pattern.compile("[a-z]+");
    private static final String FOLDER = "gossipkit/tests/";
    private static final String CARD = "/lab.yaml";
    private static final Map<String, Lab> READ = new ConcurrentHashMap<>();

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
     * The lab of that name.
     *
     * @throws UsageError if there is none, or its card is wrong
     */
    public static Lab of(String id) {
        if (!has(id)) {
            throw new UsageError("no lab \"" + id + "\": there are " + String.join(", ", names()));
        }
        return READ.computeIfAbsent(
                id, name -> LabCard.read(cardFile(name), Resource.text(Labs.class, "/" + FOLDER + name + CARD)));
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

    private static List<String> names() {
        Stream<String> ofCourse = ActiveCourse.folder().stream().flatMap(course -> course.ownLabs().stream());
        return Stream.concat(namesOfKit().stream(), ofCourse.filter(Labs::has))
                .sorted()
                .toList();
    }

    /** Without those of a course folder. Each has a folder beside the checks of the others. */
    public static List<String> namesOfKit() {
        List<String> names = new ArrayList<>();
        try {
            CodeSources.read(CodeSources.of(Check.class), root -> {
                try (Stream<Path> folders = Files.list(root.resolve(FOLDER))) {
                    folders.map(folder -> folder.getFileName().toString().replace("/", ""))
                            .filter(Labs::has)
                            .sorted()
                            .forEach(names::add);
                }
            });
        } catch (IOException e) {
            throw new GraderFault("the labs of this kit cannot be read: " + e, e);
        }
        return names;
    }
}
