package gossipkit.tests.purity;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;

/**
 * Finds what an implementation uses and must not, by reading its class files; nothing of it is loaded. What cannot be
 * read, or is not understood, is forbidden too.
 */
public final class ForbiddenApi {

    private final AllowedTypes allowed;
    private final DeniedMembers denied;

    /**
     * What is forbidden to an implementation.
     *
     * @param vocabulary the package of what it may speak of, apart from the JDK
     */
    public ForbiddenApi(String vocabulary) {
        this(AllowedTypes.inProtocols(vocabulary), DeniedMembers.IN_PROTOCOLS);
    }

    ForbiddenApi(AllowedTypes allowed, DeniedMembers denied) {
        this.allowed = allowed;
        this.denied = denied;
    }

    /**
     * The forbidden uses in those classes, in the order of files and lines.
     *
     * @param classes class files by binary name; all of them, for they may use each other
     */
    public List<Violation> violations(Map<String, byte[]> classes) {
        Set<Violation> found = new TreeSet<>();
        OwnClasses own = new OwnClasses();
        new TreeMap<>(classes).forEach((name, bytes) -> understand(name, found, () -> own.add(bytes)));
        for (ClassNode type : own.all()) {
            understand(
                    type.name.replace('/', '.'),
                    found,
                    () -> new ForbiddenUses(own, type, allowed, denied).addTo(found));
        }
        return List.copyOf(found);
    }

    /**
     * The forbidden uses in the class files below that folder, in the order of files and lines.
     *
     * @param folder class files, in it or in folders below it
     */
    public List<Violation> violations(Path folder) {
        Map<String, byte[]> classes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".class")).toList()) {
                classes.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return violations(classes);
    }

    /** No compiler makes what fails here, and the JVM might read it in another way. */
    private static void understand(String name, Set<Violation> found, Runnable reading) {
        try {
            reading.run();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            found.add(new Violation(Category.OTHER, name, 0, "is a class that cannot be checked (" + reason(e) + ")"));
        }
    }

    /** ASM's messages may have any bytes of the file in them. */
    private static String reason(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        return message.matches("[ -~]{1,100}") ? message : thrown.getClass().getSimpleName();
    }
}
