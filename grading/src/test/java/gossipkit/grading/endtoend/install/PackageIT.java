package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The zip of this build: unpacked, read-only, and linked into the PATH. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class PackageIT {

    private static Machine machine;

    @BeforeAll
    static void install() throws Exception {
        machine = new Machine();
        machine.administer(
                Programs.require("unzip").toString(),
                "-q",
                Checkout.path(Machine.ZIP).toString());
        machine.install(machine.folder().resolve("gossip-kit-" + KitVersion.text()), "kit");
    }

    @AfterAll
    static void uninstall() throws IOException {
        machine.close();
    }

    @Test
    void itGradesAClassAndKeepsItsCacheInTheUsersFolder() throws Exception {
        machine.assertGradesAClass();

        assertThat(machine.home().resolve(".cache/gossip-kit")).isNotEmptyDirectory();
    }

    @Test
    @Tag("weekly")
    void itWritesTheSameHandoutAsTheCheckout(@TempDir Path folder) throws Exception {
        Programs.require("git");
        String ofCheckout =
                KitRun.of("handout", folder.resolve("course"), "--lab=versions").ending(0);

        assertThat(machine.kit(0, "handout", "course", "--lab=versions"))
                .endsWith(ofCheckout.substring(ofCheckout.indexOf("commit: ")));
    }

    @Test
    @Tag("weekly")
    void itWritesTheSamePlatformPackageAsTheCheckout(@TempDir Path folder) throws Exception {
        KitRun.of("package", "shell", "--out", folder).ending(0);

        machine.kit(0, "package", "shell", "--out=shell");

        assertThat(machine.home().resolve("shell/gossip-kit.zip"))
                .hasSameBinaryContentAs(folder.resolve("gossip-kit.zip"));
    }

    @Test
    @Tag("weekly")
    void itCompilesTheHiddenCheckOfACourse() throws Exception {
        machine.kit(0, "course", "new", "ds");
        Path checks = machine.home().resolve("ds/checks");
        String example = Files.readString(checks.resolve("README.md")).split("```(java)?\n")[1];
        OutputFolder.writeFile(checks.resolve("versions/SelfMergeChecks.java"), example);
        machine.administer("chmod", "-R", "a+rX", checks.resolve("versions").toString());

        assertThat(machine.kit(0, "grade", "solution:versions", "--task=merge", "--json", "--course=ds"))
                .contains("merge.hidden-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab new tides", "mutants --refresh", "simulate --claims --write"})
    void whatChangesTheSourcesSaysInOneLineWhatItNeeds(String command) throws Exception {
        assertThat(machine.kit(2, command.split(" "))).hasLineCount(1).contains("needs a checkout and Maven");
    }

    @Test
    void aMessageCallsTheLauncherAsItsUserDoes() throws Exception {
        assertThat(machine.kit(2)).isEqualTo("kit: no command given: kit -h lists them\n");
    }
}
