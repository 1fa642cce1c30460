package gossipkit.grading.core.base;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/** Where classes were loaded from. */
public final class CodeSources {

    private CodeSources() {}

    /** The jar or folder of that class. */
    public static Path of(Class<?> one) {
        try {
            return Path.of(
                    one.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(one + " has no place on the class path", e);
        }
    }

    /** The class files of that one's package, by binary name. */
    public static SortedMap<String, byte[]> packageOf(Class<?> one) throws IOException {
        SortedMap<String, byte[]> classes = new TreeMap<>();
        read(of(one), root -> {
            Path folder = root.resolve(one.getPackageName().replace('.', '/'));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.class")) {
                for (Path file : files) {
                    String name = file.getFileName().toString().replace(".class", "");
                    classes.put(one.getPackageName() + "." + name, Files.readAllBytes(file));
                }
            }
        });
        return classes;
    }

    /** Gives the reader the top folder of one place of the class path, whether that is a jar or a folder. */
    public static void read(Path place, IOConsumer<Path> reader) throws IOException {
        if (Files.isDirectory(place)) {
            reader.accept(place);
            return;
        }
        try (FileSystem jar = FileSystems.newFileSystem(place)) {
            reader.accept(jar.getPath("/"));
        }
    }

    /** All files below a folder, by their paths from there with {@code /} between the parts. */
    public static SortedMap<String, Path> filesIn(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> found = Files.walk(folder)) {
            found.filter(Files::isRegularFile).forEach(file -> files.put(PathOrder.nameIn(folder, file), file));
        }
        return files;
    }

    /** Writes files below a folder, by their paths from there. */
    public static void write(Map<String, byte[]> contents, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> entry : contents.entrySet()) {
            Path file = folder.resolve(entry.getKey());
            Files.createDirectories(file.getParent());
            Files.write(file, entry.getValue());
        }
    }

    /** The contents of the wanted files in a folder or jar, by their paths in it. */
    public static SortedMap<String, byte[]> contents(Path place, Predicate<String> wanted) throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        read(place, root -> {
            for (Map.Entry<String, Path> file : filesIn(root).entrySet()) {
                if (wanted.test(file.getKey())) {
                    contents.put(file.getKey(), Files.readAllBytes(file.getValue()));
                }
            }
        });
        return contents;
    }

    /** A class loader for those jars and folders. */
    public static URLClassLoader loader(List<Path> classPath, ClassLoader parent) {
        return new URLClassLoader(classPath.stream().map(CodeSources::url).toArray(URL[]::new), parent);
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new GraderFault(entry + " cannot be on a class path", e);
        }
    }
}
