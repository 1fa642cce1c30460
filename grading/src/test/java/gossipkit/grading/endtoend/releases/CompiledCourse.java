package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.course.CourseBuild;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.tests.Checks;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a course, compiled as each command compiles them, and loaded into this process. */
final class CompiledCourse implements AutoCloseable {

    private final CourseFolder course;
    private final URLClassLoader loader;

    /** @param root gets an empty {@code course.yaml}, and a cache beside it */
    CompiledCourse(Path root) throws IOException {
        course = new CourseFolder(root);
        OutputFolder.writeFile(course.settings(), "");
        List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .toList();
        CourseBuild.Kit kit = new CourseBuild.Kit(classPath, Labs.namesOfKit(), "");
        List<URL> jars = new ArrayList<>();
        for (Path jar : CourseBuild.jars(
                course, kit, root.resolveSibling("cache"), lab -> JavaRelease.DEFAULT, lab -> Optional.empty())) {
            jars.add(jar.toUri().toURL());
        }
        loader = new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader());
    }

    List<Lab> labs() {
        return CourseFolder.labsIn(course.checks()).stream().map(Labs::of).toList();
    }

    /** The course's checks of that lab, without those of the kit. */
    CheckCatalogue checks(Lab lab) throws ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        for (Path file : CourseFolder.entries(course.checks().resolve(lab.id()))) {
            String name = file.getFileName().toString().replace(".java", "");
            classes.add(loader.loadClass("gossipkit.tests." + lab + ".hidden." + name));
        }
        classes.removeIf(type -> !type.isAnnotationPresent(Checks.class));
        return new CheckCatalogue(lab, classes, List.of());
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
