package gossipkit.tests.purity;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * Keeps forbidden code in a submission from running. {@link #rewrite} replaces each forbidden instruction with one of
 * the {@link Substitutes}, or else with a trap (code that throws), so forbidden code that never runs costs no points.
 * {@link #violations} then checks the result like any other class: a bug in the rewriting leads to a refusal, never to
 * a forbidden effect.
 */
public final class Gate {

    private final AllowedTypes allowed;
    private final DeniedMembers denied; // Forbidden methods and fields of allowed types.
    private final Function<Violation, String> advice;
    private final Class<? extends Error> trap;

    /**
     * Makes the gate of one lab.
     *
     * @param vocabulary the package of the lab's API types, which a submission may use besides the JDK
     * @param constructor the parameter types of the submission's constructor, which decide what a refusal recommends
     * @param trap an error with a method {@code public static Error reached(String reason)}; a trap throws the result
     */
    public Gate(String vocabulary, List<Class<?>> constructor, Class<? extends Error> trap) {
        this(
                AllowedTypes.inProtocols(vocabulary, trap.getName()),
                DeniedMembers.IN_PROTOCOLS,
                use -> use.because() + ". " + use.category().instead(constructor),
                trap);
    }

    private Gate(
            AllowedTypes allowed,
            DeniedMembers denied,
            Function<Violation, String> advice,
            Class<? extends Error> trap) {
        this.allowed = allowed;
        this.denied = denied;
        this.advice = advice;
        this.trap = trap;
    }

    /**
     * Makes the gate for learners' tests, which may also use the extra types, such as the class under test. It refuses
     * what could tell implementations apart by anything but their answers, and what could make a test end differently
     * when it runs again.
     */
    public static Gate forTests(String vocabulary, List<String> extraTypes, Class<? extends Error> trap) {
        List<String> types =
                Stream.concat(extraTypes.stream(), Stream.of(trap.getName())).toList();
        return new Gate(
                AllowedTypes.inTests(vocabulary, types),
                DeniedMembers.IN_TESTS,
                use -> use.because() + ". " + use.category().insteadInTests(),
                trap);
    }

    /** Makes the gate of an imported lab. It also allows the types that {@code extraTypes} names. */
    public static Gate forImportedLab(String vocabulary, List<String> extraTypes, Class<? extends Error> trap) {
        return new Gate(
                AllowedTypes.inProtocols(
                        vocabulary,
                        Stream.concat(extraTypes.stream(), Stream.of(trap.getName()))
                                .toArray(String[]::new)),
                DeniedMembers.IN_PROTOCOLS,
                use -> use.because() + ". " + use.category().insteadInImports(),
                trap);
    }

    /** This gate, which also allows the value classes of imported labs, such as {@code java.awt.Point}. */
    public Gate withValueClasses() {
        return new Gate(allowed.and("allowed-in-imports.txt").andAllExceptions(), denied.inImports(), advice, trap);
    }

    /** Returns a gate that also lets code use a file that it is given, but not open one by its path. */
    public Gate withFiles() {
        return new Gate(allowed.and("allowed-with-files.txt"), denied.withFiles(), advice, trap);
    }

    /** This gate for the classes of a library. A refusal names the library's file. */
    public Gate inLibrary() {
        return new Gate(
                allowed,
                denied,
                use -> use.because() + ". That also holds for " + use.file() + " of a library: remove the call",
                trap);
    }

    /** Whether that internal name or descriptor, of a class from {@link #rewrite}, names a forbidden type. */
    public static boolean namesForbiddenType(String name) {
        return name.contains(PlaceholderRemapper.PACKAGE);
    }

    /**
     * Returns the forbidden uses that no trap guards, by file and line. The classes may run only if the list is empty.
     * A class that cannot be read or understood counts as forbidden.
     *
     * @param classes class files by binary name; all of them, for they may use each other
     */
    public List<Violation> violations(Map<String, byte[]> classes) {
        Set<Violation> found = new TreeSet<>();
        OwnClasses own = new OwnClasses();
        new TreeMap<>(classes).forEach((name, bytes) -> readOrRefuse(name, found, () -> own.add(bytes)));
        for (ClassNode type : own.all()) {
            readOrRefuse(
                    type.name.replace('/', '.'),
                    found,
                    () -> new ForbiddenUses(own, type, allowed, denied).addTo(found));
        }
        return List.copyOf(found);
    }

    /** Counts a class that cannot be read as a violation: no compiler emits one, and the JVM might accept it. */
    private static void readOrRefuse(String name, Set<Violation> found, Runnable reading) {
        try {
            reading.run();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            found.add(
                    new Violation(Category.OTHER, name, 0, "is a class that cannot be checked (" + printable(e) + ")"));
        }
    }

    /** ASM's messages may have any bytes of the file in them. */
    private static String printable(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        return message.matches("[ -~]{1,100}") ? message : thrown.getClass().getSimpleName();
    }

    /** What was done, why it is forbidden, and what to do instead. */
    public String reason(Violation violation) {
        return violation.use() + ": " + advice.apply(violation) + ".";
    }

    /**
     * Returns the class files, by binary name, with substitutes, traps, and an empty class for each forbidden type in
     * use. If the rewriting fails, all classes are returned unchanged, for {@link #violations} to refuse.
     */
    public SortedMap<String, byte[]> rewrite(SortedMap<String, byte[]> classes) {
        if (violations(classes).isEmpty()) {
            return classes;
        }
        try {
            return withTraps(Substitutes.usedIn(classes));
        } catch (RuntimeException | StackOverflowError unreadableOrTooLarge) {
            return classes;
        }
    }

    private SortedMap<String, byte[]> withTraps(SortedMap<String, byte[]> classes) {
        OwnClasses own = new OwnClasses();
        classes.values().forEach(own::add);
        PlaceholderRemapper placeholders = new PlaceholderRemapper(own, allowed);
        SortedMap<String, byte[]> rewritten = new TreeMap<>();
        classes.forEach((name, bytes) -> {
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(type, ClassReader.EXPAND_FRAMES);
            ForbiddenUses uses = new ForbiddenUses(own, type, allowed, denied);
            new TrapInserter(own, uses, Type.getType(trap), this::reason).addTo(type);
            ClassWriter writer = new ClassWriter(0);
            type.accept(placeholders.usedIn(writer));
            rewritten.put(name, writer.toByteArray());
        });
        rewritten.putAll(placeholders.classes());
        return rewritten;
    }

    /** Whether a test could keep data from one run to the next in the allowed type with this internal name. */
    public static boolean hasStaticState(String type) {
        return AllowedTypes.STATEFUL.isListed(type.replace('/', '.'));
    }
}
