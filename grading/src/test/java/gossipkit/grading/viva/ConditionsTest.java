package gossipkit.grading.viva;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.lab.Swim;
import gossipkit.grading.subject.Sources;
import gossipkit.grading.subject.SubjectSources;
import gossipkit.grading.subject.Subjects;
import gossipkit.grading.subject.Ungradable;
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
