package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Nothing depends on a file that git ignores, on the place of the checkout, or on earlier builds. */
@Tag("exhaustive")
@EnabledOnOs(OS.LINUX)
@Tag("weekly")
class CloneIT {

    @Test
    void aCloneBuildsTheSameZipAndGradesAClass() throws Exception {
        Programs.require("git");
        String maven = Programs.require("mvn").toString();
        try (Machine machine = new Machine()) {
            Path clone = cloneCheckout(machine);
            String repository =
                    System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");

            machine.administer(
                    maven,
                    "--file=clone",
                    "--offline",
                    "--quiet",
                    "-Dmaven.repo.local=" + repository,
                    "-Dmaven.test.skip",
                    "-Dspotless.check.skip",
                    "package");

            assertThat(Files.mismatch(clone.resolve(Machine.ZIP), Checkout.path(Machine.ZIP)))
                    .as("the first byte in which the zips differ; if an earlier build left files behind, run mvn clean")
                    .isEqualTo(-1);
            // Tells the launcher that the kit is built, which saves a second build.
            Files.createFile(clone.resolve("grading/target/kit.stamp"));
            machine.install(clone, "grading/kit");
            machine.assertGradesAClass();
        }
    }

    /** By way of a new repository, since the checkout may be shallow, or have changes that are not committed. */
    private static Path cloneCheckout(Machine machine) throws Exception {
        Path origin = machine.folder().resolve("origin.git");
        String repository = "--git-dir=" + origin;
        String files = "--work-tree=" + Checkout.KIT.root();
        machine.administer("git", "init", "--bare", origin.toString());
        machine.administer("git", repository, files, "add", "--all");
        machine.administer(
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
        machine.administer("git", "clone", origin.toUri().toString(), "clone");
        return machine.folder().resolve("clone");
    }
}
