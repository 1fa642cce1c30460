package gossipkit.grading.core.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SourceMembersTest {
    @Test
    void anImportedModuleOutlivesTheMemberThatIsCut() {
        SourceMembers members = new SourceMembers("""
                import module java.base;
                import java.sql.Time;
                class Shelf { List<String> books; Time secret; }
                """);

        assertThat(members.without(List.of("Shelf.secret")))
                .contains("import module java.base;")
                .doesNotContain("Time");
    }
}
