package gossipkit.grading.core.linking;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * The compiled files of an imported lab. Its tests, its given types and the stubs of the learner's classes share the
 * package of its checks. For a run they move to the package that the exercise was written in.
 */
public final class ImportedClasses {
    /** The folder of the tests' resources, below the package of the checks. */
    public static final String RESOURCES = "resources/";

    private static final Map<Class<?>, ImportedClasses> READ = new ConcurrentHashMap<>();

    private final Part.Imported card;
    private final String prefix;
    private final SortedMap<String, byte[]> classes = new TreeMap<>();
    private final SortedMap<String, byte[]> resources = new TreeMap<>();
    private SortedMap<String, byte[]> tests;
    private Optional<Path> resourceFolder = Optional.empty();

    private ImportedClasses(Part.Imported card) {
        this.card = card;
        this.prefix = card.stub().getPackageName() + ".";
        try {
            CodeSources.read(CodeSources.of(card.stub()), root -> read(root.resolve(prefix.replace('.', '/'))));
        } catch (IOException e) {
            throw new GraderFault(
                    "the checks in " + card.stub().getPackageName() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The files of that lab, which must be an imported one. */
    public static ImportedClasses of(Lab lab) {
        Part.Imported card = lab.exercise().imported().orElseThrow();
        return READ.computeIfAbsent(card.stub(), stub -> new ImportedClasses(card));
    }

    private void read(Path folder) throws IOException {
        CodeSources.contents(folder, path -> !path.equals("lab.yaml")).forEach((path, content) -> {
            if (path.endsWith(".class")) {
                classes.put(prefix + path.replaceFirst("\\.class$", "").replace('/', '.'), content);
            } else {
                resources.put(path.replaceFirst("^" + RESOURCES, ""), content);
            }
        });
    }

    /** The simple names of the classes that learners write or get. */
    public List<String> apiNames() {
        return Stream.concat(card.classes().stream(), card.given().stream()).toList();
    }

    /** The class files of the given types, moved into that package. */
    public SortedMap<String, byte[]> givenIn(String packageName) {
        return moved(card.given(), packageName);
    }

    /** The class files of the given types and of the stubs, moved into that package. */
    public SortedMap<String, byte[]> apiIn(String packageName) {
        return moved(apiNames(), packageName);
    }

    private SortedMap<String, byte[]> moved(List<String> names, String packageName) {
        return ClassFiles.renamed(select(names::contains), name -> move(name, prefix, packageName));
    }

    private SortedMap<String, byte[]> select(Predicate<String> simpleName) {
        SortedMap<String, byte[]> selected = new TreeMap<>(classes);
        selected.keySet()
                .removeIf(name -> !simpleName.test(ClassFiles.topLevel(name).substring(prefix.length())));
        return selected;
    }

    /** Sub-packages stay where they are: moved to the top, {@code org.junit} below a submission would be JUnit's. */
    static String move(String name, String fromPrefix, String toPackage) {
        boolean isDirectlyIn = name.startsWith(fromPrefix) && name.indexOf('.', fromPrefix.length()) < 0;
        return isDirectlyIn ? qualified(toPackage, name.substring(fromPrefix.length())) : name;
    }

    static String qualified(String packageName, String name) {
        return packageName.isEmpty() ? name : packageName + "." + name;
    }

    /** The name that a class of the checks has in a run. A hidden check may be named like a public one. */
    public String nameInRun(String name) {
        return move(name.replace(prefix + "hidden.", prefix + "Hidden_"), prefix, card.runsIn());
    }

    /** The class files of the tests, ready to run. */
    public synchronized SortedMap<String, byte[]> tests() {
        if (tests == null) {
            tests = ClassFiles.renamed(select(name -> !apiNames().contains(name)), this::nameInRun);
            tests.replaceAll(
                    (name, bytes) -> Instrumentation.metered(Instrumentation.untimed(withNamesInStrings(bytes))));
        }
        return tests;
    }

    /** For {@code Class.forName("shop.Cart")} and {@code @MethodSource("shop.Samples#carts")}. */
    private byte[] withNamesInStrings(byte[] classFile) {
        Remapper strings = new Remapper(Opcodes.ASM9) {
            @Override
            public Object mapValue(Object value) {
                if (value instanceof String text) {
                    String type = text.split("[#$]", 2)[0];
                    int dot = type.lastIndexOf('.');
                    boolean isOwn =
                            dot > 0 && (card.packages().contains(type.substring(0, dot)) || type.startsWith(prefix));
                    String compiled = type.startsWith(prefix) ? type : prefix + type.substring(dot + 1);
                    return isOwn && classes.containsKey(compiled)
                            ? nameInRun(compiled) + text.substring(type.length())
                            : text;
                }
                return value;
            }
        };
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new ClassRemapper(writer, strings), 0);
        return writer.toByteArray();
    }

    /** Whether the pattern is found among the internal names in a class file. */
    public boolean mentions(Pattern names) {
        return classes.values().stream()
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                .anyMatch(names.asPredicate());
    }

    /** Writes the resources as files, since tests turn their URLs into paths. */
    public void writeResources(Path folder) throws IOException {
        CodeSources.write(resources, folder);
    }

    /** A folder with the resources that lasts as long as this process; empty if there are none. */
    public synchronized Optional<Path> localResources() {
        if (resourceFolder.isEmpty() && !resources.isEmpty()) {
            Path folder = TemporaryFolder.untilExit("resources");
            try {
                writeResources(folder);
            } catch (IOException e) {
                throw new GraderFault("there is no room for temporary files: " + e.getMessage(), e);
            }
            resourceFolder = Optional.of(folder);
        }
        return resourceFolder;
    }
}
