package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.SubmissionLoader;
import gossipkit.net.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * What javac sees of the world: the JDK, and some packages of some jars or folders. What it makes stays in memory.
 */
final class MemoryFiles extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private final TreeMap<String, ClassFile> made = new TreeMap<>();
    private final Predicate<String> visible;

    /**
     * @param classPath jars and folders
     * @param visible the packages in them that can be used
     */
    MemoryFiles(StandardJavaFileManager files, List<Path> classPath, Predicate<String> visible) throws IOException {
        super(files);
        this.visible = visible;
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
    }

    /** The simulator lies in the same jar, the starter too: neither is for the subject to use. */
    static MemoryFiles vocabularyOnly(StandardJavaFileManager files, Lab lab) throws IOException {
        Class<?> type = lab.exercise().type();
        return new MemoryFiles(
                files,
                Stream.of(type, Bytes.class).map(CodeSources::of).distinct().toList(),
                Set.of(type.getPackageName(), SubmissionLoader.SHARED)::contains);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        boolean hidden = location == StandardLocation.CLASS_PATH && !visible.test(packageName);
        return hidden ? List.of() : super.list(location, packageName, kinds, recurse);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
        return made.computeIfAbsent(className, ClassFile::new);
    }

    /** The class files, by binary name. */
    SortedMap<String, byte[]> classes() {
        TreeMap<String, byte[]> classes = new TreeMap<>();
        made.forEach((name, file) -> classes.put(name, file.bytes()));
        return classes;
    }

    /** A class file that javac writes to memory. */
    private static final class ClassFile extends SimpleJavaFileObject {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        ClassFile(String binaryName) {
            super(URI.create("memory:///" + binaryName.replace('.', '/') + ".class"), Kind.CLASS);
        }

        @Override
        public OutputStream openOutputStream() {
            return bytes;
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }
    }
}
