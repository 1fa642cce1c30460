package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Checks the names of a new lab, and writes its files. */
public final class NewLab {

    private static final Pattern NAME = Pattern.compile("[a-z]{2,16}");
    private static final Pattern CLASS_NAME = Pattern.compile("[A-Z][A-Za-z0-9]{1,31}");
    /** Checkstyle refuses the first three in new files, and the kit takes the last for a learner's own test. */
    private static final Pattern BAD_ENDING = Pattern.compile("(Utils?|Manager|Helper|Test)$");
    /** Windows has no file of such a name. */
    private static final Pattern DEVICE = Pattern.compile("(?i)con|prn|aux|nul|(com|lpt)\\d");

    /** Words of the command line, packages of the kit, and folders that the build or git leaves out. */
    private static final Set<String> RESERVED = Set.of(
            "all",
            "exercise",
            "solution",
            "mutants",
            "tests",
            "grading",
            "templates",
            "checks",
            "target",
            "bonus",
            "harness",
            "hidden",
            "items");

    /** Each lab has a folder in these. */
    private static final List<String> PLACES = List.of(
            "exercise/",
            "exercise/src/main/java/gossipkit/",
            "exercise/src/main/java/gossipkit/exercise/",
            "tests/src/main/java/gossipkit/tests/",
            "tests/src/main/resources/gossipkit/tests/",
            "solution/src/main/java/gossipkit/solution/",
            "solution/src/test/java/gossipkit/solution/",
            "mutants/src/main/resources/gossipkit/mutants/",
            "mutants/variants/",
            "mutants/trivial/");

    private final Path kit;
    private final SortedMap<String, String> files;

    /**
     * @param kit the root of the kit
     * @param name of the lab
     * @param className of the learner's class; by default, the lab's name and {@code Member}
     * @throws UsageError if one of the names cannot be used
     */
    public NewLab(Path kit, String name, Optional<String> className, LabTemplate template) {
        this.kit = kit;
        requireFree(name);
        String title = Character.toUpperCase(name.charAt(0)) + name.substring(1);
        boolean clashes =
                isInJavaLang(title) || template.reservedTypeNames("@lab@").contains(title);
        String interfaceName = clashes ? title + "Api" : title;
        String learnersClass = className.orElse(title + "Member");
        problemOf(learnersClass, interfaceName, template).ifPresent(problem -> {
            throw new UsageError("the class cannot be called \"" + Harmless.part(learnersClass, 60) + "\": " + problem
                    + ". Choose another name with --class");
        });
        this.files = template.fill(name, interfaceName, learnersClass);
    }

    private void requireFree(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new UsageError("the name of a lab is one word of 2 to 16 small letters, because it names Java"
                    + " packages: not \"" + Harmless.part(name, 60) + "\"");
        }
        String refusal = "a lab cannot be called \"" + name + "\": ";
        if (SourceVersion.isKeyword(name)) {
            throw new UsageError(refusal + "that is a keyword of Java. Choose another name");
        }
        if (RESERVED.contains(name) || DEVICE.matcher(name).matches()) {
            throw new UsageError(refusal + "that name is reserved. Choose another one");
        }
        for (String place : PLACES) {
            if (Files.exists(kit.resolve(place + name))) {
                throw new UsageError(refusal + place + name + " exists already. Choose another name");
            }
        }
    }

    private static Optional<String> problemOf(String className, String interfaceName, LabTemplate template) {
        if (!CLASS_NAME.matcher(className).matches()) {
            return Optional.of("a name has 2 to 32 ASCII letters and digits, and begins with a capital");
        }
        Matcher ending = BAD_ENDING.matcher(className);
        if (ending.find()) {
            return Optional.of("the kit allows no name that ends with " + ending.group());
        }
        if (DEVICE.matcher(className).matches()) {
            return Optional.of("Windows allows no file of that name");
        }
        if (isInJavaLang(className)) {
            return Optional.of("it would hide java.lang." + className);
        }
        if (className.equals(interfaceName)) {
            return Optional.of("that is the name of the lab's interface");
        }
        if (template.reservedTypeNames("@Class@").contains(className)) {
            return Optional.of("the lab uses another type of that name");
        }
        return Labs.all().stream()
                .filter(lab -> lab.parts().stream().map(Part::className).anyMatch(className::equalsIgnoreCase))
                .findFirst()
                .map(lab -> "the lab " + lab + " has a class of that name, and the name tells the lab of a submission");
    }

    private static boolean isInJavaLang(String name) {
        return ReflectionSupport.tryToLoadClass("java.lang." + name)
                .toOptional()
                .filter(ModifierSupport::isPublic)
                .isPresent();
    }

    /**
     * Writes all files, or none.
     *
     * @return their paths from the root of the kit
     * @throws UsageError if one cannot be written
     */
    public Set<String> write() {
        Deque<Path> created = new ArrayDeque<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            try {
                create(kit.resolve(file.getKey()), file.getValue(), created);
            } catch (IOException e) {
                String outcome = undo(created) ? "nothing was written" : "delete what was written of the lab";
                throw new UsageError("cannot write " + file.getKey() + ": " + FileErrors.reason(e) + "; " + outcome, e);
            }
        }
        return files.keySet();
    }

    /** @param created gets each new file and folder, the latest first */
    private static void create(Path file, String text, Deque<Path> created) throws IOException {
        createFolder(file.getParent(), created);
        created.push(Files.createFile(file));
        Files.writeString(file, text);
    }

    private static void createFolder(Path folder, Deque<Path> created) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folder.getParent(), created);
            created.push(Files.createDirectory(folder));
        }
    }

    /** Whether all could be deleted. */
    private static boolean undo(Deque<Path> created) {
        return created.stream().filter(path -> !path.toFile().delete()).toList().isEmpty();
    }
}
