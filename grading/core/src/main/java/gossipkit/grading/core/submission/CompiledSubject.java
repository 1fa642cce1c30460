package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.objectweb.asm.tree.ClassNode;

/**
 * A subject as javac made it; nothing of it has run.
 *
 * @param name as reports write it, see {@link LoadedSubject#name()}
 * @param lab what it is an answer to
 * @param packageName the package of its main class
 * @param classes the class files, by binary name
 * @param bonus its expert part, compiled apart
 * @param checks the tests of an imported lab, compiled against it
 * @param remarks on its sources, in sentences; they cost no points
 */
public record CompiledSubject(
        String name,
        Lab lab,
        String packageName,
        SortedMap<String, byte[]> classes,
        Bonus<CompiledSubject> bonus,
        CompiledChecks checks,
        List<String> remarks) {

    /** Copies the map. */
    public CompiledSubject {
        classes = Collections.unmodifiableSortedMap(new TreeMap<>(classes));
    }

    /** One without the expert part. */
    public CompiledSubject(String name, Lab lab, String packageName, SortedMap<String, byte[]> classes) {
        this(name, lab, packageName, classes, Bonus.none(), CompiledChecks.NONE, List.of());
    }

    /** The same with that expert part. */
    public CompiledSubject with(Bonus<CompiledSubject> other) {
        return new CompiledSubject(name, lab, packageName, classes, other, checks, remarks);
    }

    /** This subject with tests that were compiled against it. */
    public CompiledSubject with(CompiledChecks tests) {
        return new CompiledSubject(name, lab, packageName, classes, bonus, tests, remarks);
    }

    /** This subject with the compiler's remarks. */
    public CompiledSubject withRemarks(List<String> sentences) {
        return new CompiledSubject(name, lab, packageName, classes, bonus, checks, sentences);
    }

    /** The same with other class files. */
    public CompiledSubject with(SortedMap<String, byte[]> rewritten) {
        return new CompiledSubject(name, lab, packageName, rewritten, bonus, checks, remarks);
    }

    /**
     * Returns a copy with the change made to each class. The change need not track the size of the stack.
     *
     * @throws org.objectweb.asm.MethodTooLargeException if a method has no room for it
     */
    public CompiledSubject rewritten(Consumer<ClassNode> change) {
        SortedMap<String, byte[]> changed = new TreeMap<>(classes);
        changed.replaceAll((className, bytes) -> ClassFiles.edited(bytes, change));
        return with(changed);
    }

    /** The full name that its class for that part of the lab must have. */
    public String className(Part part) {
        return ClassFiles.qualified(packageName, part.className());
    }

    /** The name in {@link SubjectSources#files()} for one of its classes. A class file names no folder. */
    public String fileOf(String className) {
        String path = sourcePath(className);
        String main = className(lab.exercise());
        // The main class need not be the public class of its file, but gives the file its name.
        if (classes.containsKey(main) && path.equals(sourcePath(main))) {
            return lab.exercise().file();
        }
        String top = folderOf(main);
        return path.startsWith(top) ? path.substring(top.length()) : path;
    }

    private String sourcePath(String className) {
        return folderOf(className) + ClassFiles.parse(classes.get(className)).sourceFile;
    }

    private static String folderOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1).replace('.', '/');
    }

    /** The binary names of its classes, without those that an imported lab gives to learners. */
    public List<String> writtenClasses() {
        List<String> given = lab.project().outline().given();
        return classes.keySet().stream()
                .filter(name -> !given.contains(ClassFiles.topLevel(name)))
                .toList();
    }
}
