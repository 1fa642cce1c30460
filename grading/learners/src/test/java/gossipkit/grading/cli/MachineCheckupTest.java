package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.sandbox.Box;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class MachineCheckupTest {

    private static final Box STRONG = new Box("bwrap", "files", Optional.empty(), List.of("bwrap"));
    private static final Box NONE = new Box("plain", "nothing", Optional.of("allow user namespaces"), List.of());

    @TempDir
    private Path folder;

    @Test
    void aMachineWithEverythingGetsNoAdvice() throws IOException {
        MachineCheckup checkup = new MachineCheckup(Checkout.KIT, programs("mvn git bwrap prlimit taskset"), STRONG);

        assertThat(checkup.isReady()).isTrue();
        assertThat(checkup.lines()).endsWith("The kit has all that it needs.");
    }

    @Test
    void oneCommandInstallsAllThatIsMissingButMavenWhosePackagesAreTooOld() throws IOException {
        MachineCheckup checkup = new MachineCheckup(Checkout.KIT, programs("dnf git"), NONE);

        assertThat(checkup.isReady()).isFalse();
        assertThat(checkup.lines())
                .anyMatch(line -> line.matches(" +mvn +MISSING .*"))
                .contains("To install what is missing, as root: dnf install bubblewrap util-linux")
                .contains("For mvn: " + SearchPath.INSTALL_MAVEN);
    }

    @Test
    void aHandoutWithTheWrapperNeedsUnzipInsteadOfMaven() throws IOException {
        SearchPath path = programs("mvnw apt-get git bwrap prlimit taskset");

        assertThat(new MachineCheckup(new KitFolder(folder), path, STRONG).lines())
                .contains("To install what is missing, as root: apt-get install unzip")
                .noneMatch(line -> line.matches(".*\\bmvn\\b.*"));
    }

    @Test
    void aSandboxThatIsInstalledButDoesNotWorkGetsItsOwnAdvice() throws IOException {
        MachineCheckup checkup = new MachineCheckup(Checkout.KIT, programs("mvn git bwrap prlimit taskset"), NONE);

        assertThat(checkup.isReady()).isFalse();
        assertThat(checkup.lines()).contains("For a stronger sandbox: allow user namespaces");
    }

    @Test
    void withoutASandboxItGivesTheCommandsOfTheManualForDocker() throws IOException {
        List<String> lines = new MachineCheckup(Checkout.KIT, programs("mvn"), NONE).lines();

        assertThat(lines.stream().map(String::strip).filter(line -> line.startsWith("docker ")))
                .hasSize(2)
                .isSubsetOf(Files.readAllLines(Checkout.path("grading/docs/PLATFORMS.md")));
    }

    @Test
    void learnersNeedOnlyAJdk() throws IOException {
        assertThat(new MachineCheckup(new KitFolder(folder), programs("sh"), NONE).isReady())
                .isTrue();
    }

    @Test
    void theCommandTellsOfThisMachine() {
        KitRun doctor = KitRun.of("doctor");

        assertThat(doctor.out()).contains("a checkout in " + Checkout.KIT.root(), Runtime.version() + " in ");
        assertThat(doctor.status()).isEqualTo(doctor.out().contains("MISSING") ? 1 : 0);
    }

    private SearchPath programs(String names) throws IOException {
        for (String name : names.split(" ")) {
            Files.createFile(folder.resolve(name)).toFile().setExecutable(true);
        }
        return new SearchPath(folder.toString());
    }
}
