package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LabCard;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An imported lab for a grader that learners can read: no hidden files, and nothing private in its lab.yaml. */
final class PublicProject {

    private static final Pattern KEY_OF_IMPORT = Pattern.compile("/exercise/imported/(\\w+)");
    /** Learners get no other key of an import, since it may name a hidden test or a private file. */
    private static final Set<String> PUBLIC_KEYS = Set.of(
            "includeDisabled",
            "isolateTests",
            "leftOut",
            "libraries",
            "limitFactor",
            "locale",
            "packages",
            "starterHash",
            "strictLimits",
            "testsOnly",
            "writtenPassMark");
    /** An entry of lab.yaml about one check: group 1 is the task, and group 2 the check's name. */
    private static final Pattern CHECK_ENTRY = Pattern.compile("/exercise/items/([^/]+)/(?:\\w+/|essential=)([^=]+)");

    private static final Pattern CLASS_ENTRY = Pattern.compile("/exercise/items/[^/]+/class=(.*)");
    private static final String LEFT_OUT = "/exercise/imported/leftOut=";

    private final Lab lab;
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final CheckCatalogue visible;

    PublicProject(Lab lab) {
        this.lab = lab;
        lab.project().entries().forEach((path, content) -> {
            if (!Contents.isHidden(path)) {
                files.put(path.substring(ProjectJar.rootOf(lab.id()).length()), content);
            }
        });
        String card = Labs.card(lab.id()).json(value -> !value.startsWith(LEFT_OUT));
        Lab withAllTests = LabCard.read(CardNode.read("lab.yaml", card), ProjectJar.of(files));
        visible = new CheckCatalogue(withAllTests, CheckCatalogue.shownClasses(withAllTests), List.of());
    }

    /** Whether that entry is a jar of the lab's folder {@code lib} or {@code offered}. */
    static boolean isLibrary(String path) {
        return Stream.of(Folder.LIBRARIES, Folder.TEST_LIBRARIES, Folder.OFFERED)
                .anyMatch(folder -> path.matches(ProjectJar.rootOf("[^/]+") + folder.path(false) + ".+"));
    }

    /** The ids of the tasks whose checks are all hidden. */
    static List<String> hiddenTasks(Lab lab) {
        CheckCatalogue all = CheckCatalogue.of(lab);
        return lab.items().stream()
                .filter(task -> all.of(task).stream().allMatch(CheckInfo::hidden))
                .map(Item::id)
                .toList();
    }

    /** The public files, by their paths on the class path. Throws if the search finds a leak in them. */
    SortedMap<String, byte[]> entries(LeakSearch search) {
        search.requireNoneIn(files);
        String root = ProjectJar.rootOf(lab.id());
        SortedMap<String, byte[]> entries = new TreeMap<>();
        files.forEach((path, content) -> entries.put(root + path, content));
        entries.put(root + "lab.yaml", Labs.card(lab.id()).json(this::isPublic).getBytes(StandardCharsets.UTF_8));
        entries.put(
                root + Folder.INDEX.path(false) + Project.HIDDEN_TASKS,
                String.join("\n", hiddenTasks(Labs.whole(lab.id()))).getBytes(StandardCharsets.UTF_8));
        return entries;
    }

    /** Whether learners may see an entry of lab.yaml, which is given as {@code /path/of/keys=value}. */
    private boolean isPublic(String value) {
        Matcher check = CHECK_ENTRY.matcher(value);
        if (check.matches()) {
            return visible.check(check.group(1) + "." + check.group(2)).isPresent();
        }
        Matcher type = CLASS_ENTRY.matcher(value);
        if (type.matches()) {
            return files.containsKey(Folder.CLASSES.path(false) + type.group(1));
        }
        if (value.startsWith(LEFT_OUT)) {
            return visible.check(value.substring(LEFT_OUT.length())).isPresent();
        }
        Matcher key = KEY_OF_IMPORT.matcher(value);
        return !key.matches() || PUBLIC_KEYS.contains(key.group(1));
    }
}
