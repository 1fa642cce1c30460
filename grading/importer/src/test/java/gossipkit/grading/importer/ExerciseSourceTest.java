package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExerciseSourceTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "import shop.Jar;, true",
        "import shop . *;, true",
        "package shop; /* import other.Jar; */, true",
        "package shop; import other.Jar;, false",
        "import workshop.Jar;, false",
        "/* import shop.*; */, false"
    })
    void onlyCodeDecidesWhichTypeANameMeans(String head, boolean uses) throws IOException {
        assertThat(read("A", head + " class A { Jar jar; }").uses(read("Jar", "package shop; class Jar {}")))
                .isEqualTo(uses);
    }

    @ParameterizedTest
    @CsvSource({
        "class A { @org.junit.Test void a() {} }, true",
        "import org.junit.*; class A { @PublicTest void a() {} }, true",
        "class A extends TestCase {}, true",
        "import org.junit.*; class A { String a = \"@Test\"; }, false",
        "class A { @Property int a; }, false"
    })
    void aTestNeedsALibraryAndAMark(String text, boolean isTest) throws IOException {
        assertThat(read("A", text).declaresTests()).isEqualTo(isTest);
    }

    private ExerciseSource read(String name, String text) throws IOException {
        return ExerciseSource.read(name + ".java", Files.writeString(folder.resolve(name + ".java"), text));
    }
}
