package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.SubmissionLoader;
import gossipkit.net.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
public final class MemoryFiles extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private final TreeMap<String, ClassFile> made = new TreeMap<>();
    private final Predicate<String> visible;
    private final Map<String, List<JavaFileObject>> provided = new HashMap<>();

    /**
     * @param classPath jars and folders
     * @param visible the packages in them that can be used
     */
    public MemoryFiles(StandardJavaFileManager files, List<Path> classPath, Predicate<String> visible)
            throws IOException {
        super(files);
        this.visible = visible;
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        // A library may have its sources in its jar.
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
    }

    /** The simulator lies in the same jar, the starter too: neither is for the subject to use. */
    static MemoryFiles vocabularyOnly(StandardJavaFileManager files, Lab lab) throws IOException {
        return new MemoryFiles(
                files,
                Stream.of(lab.exercise().type(), Bytes.class)
                        .map(CodeSources::of)
                        .distinct()
                        .toList(),
                Set.of(lab.vocabulary(), SubmissionLoader.SHARED)::contains);
    }

    /** Puts class files, by binary name, at the front of the class path. */
    public MemoryFiles providing(Map<String, byte[]> classes) {
        classes.forEach((name, bytes) -> {
            ClassFile file = new ClassFile(name);
            file.bytes.writeBytes(bytes);
            provided.computeIfAbsent(ClassFiles.packageName(name), first -> new ArrayList<>())
                    .add(file);
        });
        return this;
    }

    /** Makes one class of the kit visible, without the rest of its package. */
    public MemoryFiles providing(Class<?> type) {
        return providing(Map.of(type.getName(), ClassFiles.read(type.getClassLoader(), type.getName())));
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof ClassFile own ? own.binaryName : super.inferBinaryName(location, file);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (location != StandardLocation.CLASS_PATH) {
            return super.list(location, packageName, kinds, recurse);
        }
        List<JavaFileObject> files = new ArrayList<>(provided.getOrDefault(packageName, List.of()));
        if (visible.test(packageName)) {
            super.list(location, packageName, kinds, recurse).forEach(files::add);
        }
        return files;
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

        private final String binaryName;

        ClassFile(String binaryName) {
            super(URI.create("memory:///" + binaryName.replace('.', '/') + ".class"), Kind.CLASS);
            this.binaryName = binaryName;
        }

        @Override
        public InputStream openInputStream() {
            return new ByteArrayInputStream(bytes());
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
