package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.TestLibrary;
import org.junit.jupiter.api.Test;

class JavaLexerTest {
    @Test
    void renamingSparesCommentsStringsAndQualifiedNames() {
        assertThat(JavaLexer.rename("class A { x. A a = new A(\"an A\"); } // A", "A", "B"))
                .isEqualTo("class B { x. A a = new B(\"an A\"); } // A");
    }

    @Test
    void importsOfTestLibrariesAreFoundAnywhereInALine() {
        String kept = "import com.google.common.base.Optional;import junit.lesson.Jar;import org.junit";
        String text = "import org.junit.*;import static com.google.common.truth.Truth.assertThat;" + kept;

        assertThat(JavaLexer.replaceDeclarations(text, "import", TestLibrary::isTestImport, ""))
                .isEqualTo(kept);
    }

    @Test
    void brokenDeclarationsStay() {
        String text = "import; import static; import import";

        assertThat(JavaLexer.replaceDeclarations(text, "import", TestLibrary::isTestImport, ""))
                .isEqualTo(text);
    }
}
