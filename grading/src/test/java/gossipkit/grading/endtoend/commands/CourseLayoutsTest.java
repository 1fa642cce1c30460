package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A course whose checks are laid out as their authors like. */
@Tag("weekly")
class CourseLayoutsTest {

    private static final String CHECKS = """
            package gossipkit.tests.swim;

            import gossipkit.tests.Check;
            import gossipkit.tests.Checks;
            import gossipkit.tests.swim.history.Scene;
            import net.jqwik.api.Example;
            import net.jqwik.api.Group;

            interface Contract {
                @Example
                @Check(rules = "V1")
                default void starts() { Scene.start(); }

                @org.junit.jupiter.api.Test
                @Check(rules = "V1")
                default void startsUnderJupiter() { Scene.start(); }
            }

            abstract class OfGroup {
                @Example
                @Check(rules = "V1")
                void starts() { Scene.start(); }
            }

            @Checks("bootstrap")
            class OtherChecks implements Contract {}

            @Checks("bootstrap")
            public class OwnChecks implements Contract {
                @Group
                class Alone {
                    @Example
                    @Check(rules = "V1")
                    void starts() { Scene.start(); }
                }

                @Group
                class Inheriting extends OfGroup {}
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeCourse() {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
    }

    @Test
    void groupsAndEachUseOfAContractCountForTheTask() throws Exception {
        OutputFolder.writeFile(folder.resolve("course/visible-checks/swim/OwnChecks.java"), CHECKS);

        assertThat(kit("course check"))
                .contains(
                        "bootstrap.alone-starts", "bootstrap.starts-in-own-checks", "bootstrap.starts-in-other-checks")
                .doesNotContain("warning");
        kit("handout out --lab swim");
        assertThat(folder.resolve("out/grading/src/test/java/gossipkit/exercise/swim/BootstrapTest.java"))
                .content()
                .contains("aloneStarts", "startsInOwnChecks", "startsInOtherChecks");
    }

    private String kit(String line) throws Exception {
        return new WorkingFolder(folder).kit(0, line + " --course course");
    }
}
