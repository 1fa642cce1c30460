package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConditionsTest {

    @Test
    void aConditionInASubPackageIsFoundInItsOwnFile() throws Ungradable {
        String helper = """
                package gossipkit.exercise.swim.util;
                public class Signs {
                    public static int of(int n) { return n < 0 ? -1 : 1; }
                }
                """;
        SubjectSources sources = Swim.sources("kim", Map.of(Swim.FILE, Sources.doNothing(), "util/Signs.java", helper));

        Conditions conditions = new Conditions(sources, new Subjects().compile(sources));

        assertThat(conditions.byLine().keySet()).extracting(SourceLine::place).containsExactly("util/Signs.java:3");
    }
}
