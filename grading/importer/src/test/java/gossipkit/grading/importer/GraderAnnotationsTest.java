package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GraderAnnotationsTest {

    /** None of these annotations is retained. */
    private static final String TESTS = """
            import org.junit.jupiter.api.Tag; import org.junit.jupiter.api.Test; import org.junit.jupiter.api.TestInfo;
            @interface GradedTest { double max_score() default 1; String visibility() default "visible"; }
            @interface Grade { double value() default 1; }
            @interface GradeClass { double totalValue() default -1; double defaultValue() default 1; boolean allCorrect() default false; }
            @interface AutograderInfo { double points(); }
            @interface Points { String value(); }
            @interface Hidden {}
            @interface Public {}
            @Hidden @interface Exam {}
            %s class DieTest { static final int MANY = 20; %s @Test void a(TestInfo info) {} @Test void b() {} }
            """;

    @TempDir
    private Path folder;

    private JavacTask analysed(String onClass, String onMethod) throws Exception {
        new SampleExercise(folder).with("project/DieTest.java", TESTS.formatted(onClass, onMethod));
        ExerciseSource source = ExerciseSource.read("DieTest.java", folder.resolve("project/DieTest.java"));
        return new ExerciseCompiler(List.of(), JavaRelease.DEFAULT)
                .analyze(List.of(source))
                .get(source)
                .task();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                             | @Tag("fast")                                 | []       | []
            ''                             | @GradedTest(max_score = MANY)                | [20, 0]  | []
            ''                             | @Tag("fast") @Tag("points=2.5")              | [2.5, 2] | []
            ''                             | @Tag("points=2") @AutograderInfo(points = 7) | [7, 2]   | []
            @GradeClass(defaultValue = 3)  | @Grade                                       | [1, 6]   | []
            @GradeClass(totalValue = 10)   | @Grade(3)                                    | [6, 4]   | []
            @GradeClass(allCorrect = true) | ''                                           | [1, 2]   | [@GradeClass(allCorrect=true)]
            @Tag("maxpoints=16")           | @Points("22.1")                              | []       | [@Points("22.1"), @Tag("maxpoints=16")]
            """)
    void pointsCountForEachRowOrAreListedAsUnread(String onClass, String onMethod, String weights, String unread)
            throws Exception {
        JavacTask javac = analysed(onClass, onMethod);
        new SampleExercise(folder).with("project/Die.java", "class Die {}").with("lab.yaml", """
                id: dice
                title: Dice
                passMark: 50
                exercise:
                  class: Die
                  imported: {files: {learner: [Die.java], tests: [DieTest.java]}}
                  items: {die: {class: DieTest, category: Core, points: 100}}
                """);
        Lab lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);

        GraderAnnotations annotations =
                new GraderAnnotations(javac, CheckCatalogue.of(lab).checks());

        assertThat(annotations
                        .weights(check -> check.id().equals("die.b") ? 2 : 1)
                        .values())
                .hasToString(weights);
        assertThat(annotations.unread()).hasToString(unread);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''      | @GradedTest                                |
            ''      | @GradedTest(visibility = "after_due_date") | true
            @Exam   | @GradedTest                                | true
            @Hidden | @Public                                    | false
            """)
    void theNearestStatedVisibilityCounts(String onClass, String onMethod, Boolean hidden) throws Exception {
        TypeElement type = analysed(onClass, onMethod).getElements().getTypeElement("DieTest");

        assertThat(GraderAnnotations.hides(
                        ElementFilter.methodsIn(type.getEnclosedElements()).get(0)))
                .isEqualTo(Optional.ofNullable(hidden));
    }
}
