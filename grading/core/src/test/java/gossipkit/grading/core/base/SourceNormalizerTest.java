package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SourceNormalizerTest {

    private static final String BLOCK = "\"\"\"";

    static Stream<Arguments> theSame() {
        return Stream.of(
                arguments("int a = -b;", "int /* why */ a=-b ; // so"),
                arguments("a.b().c();", "a\r\n    .b()\r\n    .c();"),
                arguments("List<List<T>> a;", "List<List<T> > a;"),
                arguments("while (i-- > 0);", "while (i-->0);"),
                arguments("char c = '\"'; // one", "char c = '\"'; // two"),
                arguments("import a.B; import a.C; B b; C c;", "import a.C; import a.D; import a.B; B b; C c;"),
                arguments("int a;", "int \\u0061;"),
                arguments("int a; // \\\\u000a b", "int a;"),
                arguments(BLOCK + "\n  a\n   b\n  " + BLOCK, BLOCK + " \r\n      a \r\n       b\r\n      " + BLOCK));
    }

    static Stream<Arguments> different() {
        return Stream.of(
                arguments("f(1);", "f(2);"),
                arguments("f(a - -b);", "f(a --b);"),
                arguments("f(a++ + b);", "f(a + ++b);"),
                arguments("int a;", "inta;"),
                arguments("f(\"a . b\");", "f(\"a.b\");"),
                arguments("f(\"// a\");", "f(\"// b\");"),
                arguments("f('\"', \"/* a */\");", "f('\"', \"/* b */\");"),
                arguments("import a.B; B b;", "import c.B; B b;"),
                arguments("import a.*; B b;", "import c.*; B b;"),
                arguments("import static a.B.c; int d = c;", "import static a.E.c; int d = c;"),
                arguments("// \\u000a f(1);", "// \\u000a f(2);"),
                arguments(BLOCK + "\n // a\n" + BLOCK, BLOCK + "\n // b\n" + BLOCK),
                arguments(BLOCK + "\n  a\n  " + BLOCK, BLOCK + "\n  a\n" + BLOCK));
    }

    @ParameterizedTest
    @MethodSource("theSame")
    void commentsLayoutAndIdleImportsAreLeftOut(String source, String edited) {
        assertThat(SourceNormalizer.ofJava(edited)).isEqualTo(SourceNormalizer.ofJava(source));
    }

    @ParameterizedTest
    @MethodSource("different")
    void allThatTheCompilerSeesIsKept(String source, String edited) {
        assertThat(SourceNormalizer.ofJava(edited)).isNotEqualTo(SourceNormalizer.ofJava(source));
    }
}
