package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An instructor's machine: a user who is not root, no Maven, and a space and an umlaut in every path. */
public final class Machine implements AutoCloseable {

    /** Where the build writes the package, below the root of a checkout. */
    public static final String ZIP = "grading/target/gossip-kit-" + KitVersion.text() + ".zip";

    /** The libraries that this build has downloaded. */
    static final Path MAVEN_REPOSITORY =
            Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));

    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));
    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

    private final TemporaryFolder temporary = TemporaryFolder.createForAll("machine");
    private final Path folder = temporary.path().resolve("Kurs März");
    private final Path home = folder.resolve("home");

    Machine() throws IOException {
        Files.createDirectories(home);
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path maven = folder.resolve("bin/mvn");
        OutputFolder.writeFile(maven, "#!/bin/sh\necho 'there is no Maven here'; exit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Where things are installed. */
    Path folder() {
        return folder;
    }

    /** The user's home, and working directory. */
    Path home() {
        return home;
    }

    /** Makes a kit read-only, and links its launcher into the PATH. */
    void install(Path kit, String launcher) throws Exception {
        administer("chmod", "-R", "a+rX,a-w", kit.toString());
        Files.createSymbolicLink(folder.resolve("bin/kit"), kit.resolve(launcher));
    }

    /** Runs a command in {@link #folder} as the user of the tests. It must succeed. */
    void administer(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        outputOf(builder, 0);
    }

    /** Clones by way of a new repository, since the checkout may be shallow, or have changes that are not committed. */
    Path cloneCheckout() throws Exception {
        Path origin = folder.resolve("origin.git");
        String repository = "--git-dir=" + origin;
        String files = "--work-tree=" + Checkout.KIT.root();
        administer("git", "init", "--bare", origin.toString());
        administer("git", repository, files, "add", "--all");
        administer(
                "git",
                "-c",
                "user.name=Ada",
                "-c",
                "user.email=ada@example.org",
                repository,
                files,
                "commit",
                "--no-gpg-sign",
                "--no-verify",
                "--message=All files");
        administer("git", "clone", origin.toUri().toString(), "clone");
        return folder.resolve("clone");
    }

    /** What {@code kit} prints for the user, if it ends with that status. */
    String kit(int status, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        if (ROOT) {
            Programs.require("setpriv");
            command.addAll(AS_NOBODY);
        }
        command.addAll(List.of("env", "kit"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH", folder.resolve("bin") + ":/usr/bin:/bin",
                        "HOME", home.toString(),
                        "JAVA_HOME", System.getProperty("java.home")));
        return outputOf(builder, status);
    }

    /** Grades a correct class and the starter. */
    void assertGradesAClass() throws Exception {
        Subjects subjects = new Subjects(Checkout.KIT);
        subjects.find("solution:versions").files().forEach(new OutputFolder(home.resolve("class/Zoë"))::write);
        subjects.find("versions").files().forEach(new OutputFolder(home.resolve("class/Max"))::write);
        administer("chmod", "-R", "a+rX", home.resolve("class").toString());

        // Some machines have a sandbox for root only.
        kit(0, "batch", "class", "--lab=versions", "--no-mutants", "--jobs=1", "--unsafe");

        Path grades = home.resolve("class-grades");
        assertThat(grades.resolve("grades.csv"))
                .content(StandardCharsets.UTF_8)
                .containsPattern("Zoë,.*100\\.0")
                .containsPattern("Max,.*,0\\.0");
        assertThat(grades.resolve("class.json")).content().contains(Fingerprint.of(Labs.of("versions")));
    }

    public static String outputOf(ProcessBuilder command, int status) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    @Override
    public void close() throws IOException {
        try (var all = Files.walk(folder)) {
            all.filter(Files::isDirectory).forEach(each -> each.toFile().setWritable(true));
        }
        temporary.close();
    }
}
