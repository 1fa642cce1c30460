package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.DataFiles;
import gossipkit.grading.core.process.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Maven or Gradle file of an imported project. Maven fetches its dependencies, but no build phase is run. */
public record BuildFile(Path file) {
    public static final Pattern NAME = Pattern.compile("(.*/)?(pom\\.xml|build\\.gradle(\\.kts)?)");
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
    private static final Pattern DEPENDENCY_NOT_IN_KIT = Pattern.compile(
            "(?s)<dependency>(?:(?!</dependency>).){0,200}?<groupId>\\s*+(?!junit|net.jqwik|org.(junit|hamcrest|assertj|pitest|opentest4j|apiguardian))");

    private static final Pattern IRRELEVANT_SECTIONS =
            Pattern.compile("(?s)<!--.*?-->|<(plugins|dependencyManagement|exclusions)>.*?</\\1>");
    private static final int MESSAGE_CHARS_MAX = 500;

    /** Fetches the jars of direct and transitive dependencies. Throws a {@link UsageError} if Maven cannot do so. */
    public List<Path> dependencies() throws IOException {
        Path maven = SearchPath.ofThisProcess()
                .find("mvn")
                .orElseThrow(
                        () -> new UsageError(
                                "Maven is not installed, so the dependencies of " + file
                                        + " were not fetched: " + SearchPath.INSTALL_MAVEN
                                        + ". Or, as in the kit's container, fetch"
                                        + " the jars elsewhere, for example with mvn dependency:copy-dependencies, and name each with --library."));
        try (TemporaryFolder work = TemporaryFolder.create("maven")) {
            Path pom = file.endsWith("pom.xml")
                    ? file
                    : Files.writeString(work.path().resolve("pom.xml"), asPom());
            Path list = work.path().resolve("jars.txt");
            Program.Result run = new Program(List.of(
                            maven.toString(),
                            "-B",
                            "-q",
                            "-N",
                            "-f",
                            pom.toString(),
                            GOAL,
                            "-Dmdep.outputFile=" + list))
                    .mergingErrors()
                    .run();
            if (!run.succeeded() || !Files.exists(list)) {
                // Drops colour codes, the log level and Maven's closing help text.
                String reason = run.output()
                        .replaceAll("(?s)\\e\\[\\d*m|\\[ERROR]|-> \\[Help.*", "")
                        .replaceAll("\\s+", " ");
                throw new UsageError("Maven could not fetch the dependencies of " + file + ": "
                        + Harmless.line(reason.strip(), MESSAGE_CHARS_MAX));
            }
            return Stream.of(TextFile.read(list).strip().split(File.pathSeparator))
                    .filter(jar -> jar.endsWith(".jar"))
                    .map(Path::of)
                    .toList();
        }
    }

    /** The outermost build file among those files, preferably one beside a folder {@code src}. */
    public static Optional<BuildFile> among(Collection<Path> files) {
        return files.stream()
                .filter(file -> NAME.matcher(file.getFileName().toString()).matches())
                .filter(file -> !DataFiles.isOfBuildTool(PathOrder.withSlashes(file)))
                .min(Comparator.comparing((Path file) -> !Files.isDirectory(file.resolveSibling("src")))
                        .thenComparing(Path::getNameCount))
                .map(BuildFile::new);
    }

    /** Whether the file may declare a library that the kit does not bring itself. */
    public boolean hasOtherLibraries() {
        String pom = file.endsWith("pom.xml") ? TextFile.read(file) : asPom();
        return DEPENDENCY_NOT_IN_KIT
                .matcher(IRRELEVANT_SECTIONS.matcher(pom).replaceAll(""))
                .find();
    }

    private String asPom() {
        return new GradleDependencies(new GradleBuild(file)).asPom();
    }
}
