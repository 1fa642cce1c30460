package gossipkit.grading.core.imported;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.ProjectOutline;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackageRelocationTest {
    private final PackageRelocation relocation = PackageRelocation.ofChecks(
            "jar", new ProjectOutline("shop.Jar", false, List.of("shop.Jar"), List.of(), List.of(), false, false));

    @Test
    void aPackageLineInACommentIsNotTakenForTheRealOne() {
        assertThat(relocation.move("// package gossipkit.jar;\npackage gossipkit.jar; class A {}"))
                .isEqualTo("// package gossipkit.jar;\npackage shop; class A {}");
    }

    @Test
    void linesKeepTheirNumbersWhenADeclarationSpansSeveral() {
        assertThat(relocation.move("package /* old */\ngossipkit.jar;import\ngossipkit.jar.*;class A {}"))
                .isEqualTo("package shop;\n\nclass A {}");
    }

    @Test
    void aStringKeepsAnImportButFollowsAMovedType() {
        assertThat(relocation.move("package gossipkit.jar; class A { String a = \"import B; gossipkit.jar.Jar\"; }"))
                .contains("\"import B; shop.Jar\"");
    }
}
