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
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class CloneIT {

    @Test
    void aCloneBuildsTheSameZipAndGradesAClass() throws Exception {
        Programs.require("git");
        String maven = Programs.require("mvn").toString();
        try (Machine machine = new Machine()) {
            Path clone = machine.cloneCheckout();

            machine.administer(
                    maven,
                    "--file=clone",
                    "--offline",
                    "--quiet",
                    "-Dmaven.repo.local=" + Machine.MAVEN_REPOSITORY,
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
}
