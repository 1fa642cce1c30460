package gossipkit.grading.remote.files;

import gossipkit.grading.remote.host.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;

/** Replaces the JDK calls that find a resource. They search only {@link CheckFiles}, and never find a class file. */
public final class ResourceCalls {

    private ResourceCalls() {}

    /** Safe, because the gate lets a submission call no method of the real loader. */
    @Replaces("java/lang/Class.getClassLoader")
    public static ClassLoader loader(Class<?> type) {
        return type.getClassLoader();
    }

    @Replaces("java/lang/ClassLoader.getSystemResource")
    public static URL find(String name) throws IOException {
        Path folder = PathCalls.path("/", CheckFiles.RESOURCES);
        Path path = folder.resolve(name).normalize();
        boolean isFound = !name.startsWith("/") && path.startsWith(folder) && Files.exists(path);
        return isFound ? urlOf(path) : null;
    }

    @Replaces("java/lang/ClassLoader.getResource")
    public static URL find(ClassLoader loader, String name) throws IOException {
        return find(name);
    }

    @Replaces("java/lang/Class.getResource")
    public static URL find(Class<?> type, String name) throws IOException {
        return find(
                name.startsWith("/")
                        ? name.substring(1)
                        : "./" + type.getPackageName().replace('.', '/') + "/" + name);
    }

    @Replaces("java/lang/ClassLoader.getSystemResourceAsStream")
    public static InputStream open(String name) throws IOException {
        return open(find(name));
    }

    @Replaces("java/lang/ClassLoader.getResourceAsStream")
    public static InputStream open(ClassLoader loader, String name) throws IOException {
        return open(name);
    }

    @Replaces("java/lang/Class.getResourceAsStream")
    public static InputStream open(Class<?> type, String name) throws IOException {
        return open(find(type, name));
    }

    private static InputStream open(URL resource) throws IOException {
        return resource == null ? null : resource.openStream();
    }

    @SuppressWarnings("deprecation") // URL.of refuses a handler for the protocol file.
    private static URL urlOf(Path path) throws MalformedURLException {
        return new URL(null, PathCalls.uri(path).toString(), new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL address) {
                return new URLConnection(address) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() throws IOException {
                        return Files.newInputStream(path);
                    }
                };
            }
        });
    }
}
