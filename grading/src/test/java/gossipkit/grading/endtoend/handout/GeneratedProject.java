package gossipkit.grading.endtoend.handout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A teacher's project with secrets. Learners write {@code Sign}, and get {@code Frame} and {@code SignTest}. */
final class GeneratedProject {

    enum Layout {
        MAVEN("src/main/java/", "src/test/java/", "src/test/resources/"),
        ECLIPSE("src/", "test/", "resources/"),
        FLAT("", "", "resources/"),
        SIDE_BY_SIDE("src/", "src/", "resources/");

        final String code;
        final String tests;
        final String resources;

        Layout(String code, String tests, String resources) {
            this.code = code;
            this.tests = tests;
            this.resources = resources;
        }
    }

    enum Starter {
        NONE,
        /** The stub lies among the teacher's files, and the reference in a folder {@code solution}. */
        GUESSED_STUB,
        /** The folders {@code starter} and {@code solution} each hold a project. */
        GUESSED_FOLDER,
        NAMED;

        boolean isWholeProject() {
            return this == GUESSED_FOLDER || this == NAMED;
        }
    }

    /** What learners begin with, and what they hand in. */
    enum Kind {
        STUB(project -> project.submission("return \"\"; // TODO")),
        MISSING_CLASS(project -> Map.of()),
        NOT_COMPILING(project -> project.submission("// TODO")),
        /** Learners get {@code Sign} whole, with a method that only a private test calls. */
        TESTS_ONLY(GeneratedProject::reference);

        private static final String PRINT =
                "System.out.println(\"out \" + name); System.err.println(\"err \" + name);\n";

        /** The starter's version of {@code Sign}. */
        private final Function<GeneratedProject, Map<String, String>> stub;

        Kind(Function<GeneratedProject, Map<String, String>> stub) {
            this.stub = stub;
        }

        /** The files of three submissions, by name. The one named {@code correct} earns 100 points, and the others none. */
        Map<String, Map<String, String>> submissions(GeneratedProject project) {
            if (this == TESTS_ONLY) {
                return Map.of(
                        "correct",
                        project.testSource(project.layout.tests, "YourTest", TEST_OF_TWICE),
                        "throws",
                        project.testSource(project.layout.tests, "YourTest", "@Test void a() { throw new Error(); }"),
                        "untouched",
                        project.startersFiles());
            }
            return Map.of(
                    "correct",
                    project.reference(),
                    "throws",
                    project.submission(PRINT + "throw new IllegalStateException(\"got \" + name);"),
                    "returns",
                    project.submission(PRINT + "return \"got \" + name;"));
        }
    }

    enum Packages {
        UNNAMED("", "", ""),
        ONE("town", "town", "town"),
        SEVERAL("town.signs", "town.parts", "town.checks");

        final String code;
        final String given;
        final String tests;

        Packages(String code, String given, String tests) {
            this.code = code;
            this.given = given;
            this.tests = tests;
        }
    }

    static final String README = "# Signs\n\nWrite `Sign.label`. What is its running time?\n";
    static final String DATA = "data/near.txt";
    static final String VISIBLE_TEST =
            "@Test void north() { assertEquals(Frame.LEFT + \"north]\", Sign.label(\"north\")); }";

    private static final String TEST_OF_TWICE = "@Test void doubles() { assertEquals(6, Sign.twice(3)); }";
    private static final String FRAME = "public static final String LEFT = \"[\";\n";
    private static final String TESTS = VISIBLE_TEST + """


            @Test void file() throws Exception { check(Files.readString(Path.of("data/near.txt"))); }

            static void check(String name) { assertEquals("[" + name + "]", Sign.label(name)); }
            """;
    private static final String TEST_IMPORTS = """
            import static org.junit.jupiter.api.Assertions.assertEquals;
            import java.nio.file.Files;
            import java.nio.file.Path;
            import org.junit.jupiter.api.DisplayName;
            import org.junit.jupiter.api.Nested;
            import org.junit.jupiter.api.Tag;
            import org.junit.jupiter.api.Test;
            """;
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>example.school</groupId>
              <artifactId>signs</artifactId>
              <version>1</version>
              <properties>
                <maven.compiler.source>17</maven.compiler.source>
                <maven.compiler.target>17</maven.compiler.target>
              </properties>
              <dependencies>
                <dependency>
                  <groupId>org.junit.jupiter</groupId>
                  <artifactId>junit-jupiter</artifactId>
                  <version>5.14.5</version>
                  <scope>test</scope>
                </dependency>
              </dependencies>
              <build>
                <plugins>
                  <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
                  <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
                </plugins>
              </build>
            </project>
            """;
    private static final String ECLIPSE_CLASS_PATH = """
            <classpath>
              <classpathentry kind="src" path="src"/>
              <classpathentry kind="src" path="test"/>
              <classpathentry kind="con" path="org.eclipse.jdt.junit.JUNIT_CONTAINER/5"/>
            </classpath>
            """;

    private final Kind kind;
    private final Layout layout;
    private final Packages packages;
    private final Starter starter;
    private final List<Secret> secrets;

    private final Map<String, String> members = new TreeMap<>(Map.of("Sign", "", "Frame", FRAME, "SignTest", TESTS));
    private final Map<String, String> privateFiles = new TreeMap<>();
    private final StringBuilder statements = new StringBuilder();
    private final StringBuilder secondClasses = new StringBuilder();
    private final StringBuilder startersTests = new StringBuilder(TESTS);
    private final List<String> options = new ArrayList<>();
    private String currentMarker;

    GeneratedProject(Layout layout, Packages packages, Starter starter, List<Secret> secrets) {
        this(Kind.STUB, layout, packages, starter, secrets);
    }

    GeneratedProject(Kind kind, Layout layout, Packages packages, Starter starter, List<Secret> secrets) {
        this.kind = kind;
        this.layout = layout;
        this.packages = packages;
        this.starter = starter;
        this.secrets = secrets;
        for (Secret secret : secrets) {
            currentMarker = secret.marker();
            secret.plantIn(this);
        }
        if (kind == Kind.TESTS_ONLY) {
            member("Sign", "public static int twice(int n) { return n * 2; }")
                    .testClass("TwiceTest", TEST_OF_TWICE)
                    .option("--tests-only");
        }
    }

    boolean isTestsOnly() {
        return kind == Kind.TESTS_ONLY;
    }

    Map<String, Map<String, String>> submissions() {
        return kind.submissions(this);
    }

    Kind kind() {
        return kind;
    }

    Layout layout() {
        return layout;
    }

    Starter starter() {
        return starter;
    }

    List<Secret> secrets() {
        return secrets;
    }

    /** The folder and the options for {@code lab import}. */
    String arguments() {
        String line = (starter == Starter.NAMED ? "in --starter week3 " : "in ") + String.join(" ", options);
        // An option names a file by its path in the imported folder.
        return starter == Starter.GUESSED_FOLDER ? line.replaceAll("\\S+\\.(txt|md)", "solution/$0") : line;
    }

    /** All that the teacher has, by path. */
    SortedMap<String, String> files() {
        SortedMap<String, String> files = new TreeMap<>();
        String top = starter == Starter.GUESSED_FOLDER ? "in/solution/" : "in/";
        solution().forEach((path, text) -> files.put(top + path, text));
        if (starter == Starter.GUESSED_STUB) {
            reference()
                    .keySet()
                    .forEach(path ->
                            files.put("in/solution/" + path.substring(layout.code.length()), files.remove(top + path)));
            stub().forEach((path, text) -> files.put(top + path, text));
        } else if (starter.isWholeProject()) {
            String folder = starter == Starter.NAMED ? "week3/" : "in/starter/";
            startersFiles().forEach((path, text) -> files.put(folder + path, text));
        }
        return files;
    }

    SortedMap<String, String> startersFiles() {
        SortedMap<String, String> files = sharedFiles();
        files.putAll(stub());
        files.putAll(frame(FRAME));
        files.putAll(testSource(layout.tests, "SignTest", startersTests.toString()));
        files.putAll(testSource(layout.tests, "YourTest", "// TODO: add your tests"));
        files.putAll(source(layout.code, packages.code, "", "Demo", "public static void main(String[] words) {}"));
        files.put(layout.resources + "greeting.txt", "Grüezi\r\nwith the line ends of Windows\r\n");
        if (layout == Layout.MAVEN && packages != Packages.UNNAMED) {
            files.put(layout.code + "module-info.java", "open module town {}\n");
        }
        return files;
    }

    /** The files of the solution that a learner would hand in. */
    SortedMap<String, String> reference() {
        SortedMap<String, String> files = solution();
        files.keySet().removeIf(path -> !path.matches("(.*/)?(Sign|Trim)\\.java"));
        return files;
    }

    /** A submission with that body in {@code String label(String name)}. */
    Map<String, String> submission(String body) {
        return sign(body, "");
    }

    /** The number of the solution's test methods. */
    long testCount() {
        return Pattern.compile("@Test|ParameterizedTest")
                .matcher(String.join("", solution().values()))
                .results()
                .count();
    }

    /** Adds to the reference's method. */
    GeneratedProject statement(String text) {
        statements.append(marked(text)).append('\n');
        return this;
    }

    /** Adds to the solution's copy of a class. */
    GeneratedProject member(String type, String text) {
        members.merge(type, "\n" + marked(text) + "\n", String::concat);
        return this;
    }

    GeneratedProject test(String text) {
        return member("SignTest", text);
    }

    GeneratedProject startersTest(String text) {
        startersTests.append('\n').append(text).append('\n');
        return this;
    }

    /** Adds a class to the file of the visible tests. */
    GeneratedProject secondClass(String text) {
        secondClasses.append('\n').append(marked(text)).append('\n');
        return this;
    }

    GeneratedProject code(String name, String body) {
        privateFiles.putAll(source(layout.code, packages.code, "", name, marked(body)));
        return this;
    }

    GeneratedProject testClass(String name, String body) {
        return testClassIn(layout.tests, name, body);
    }

    GeneratedProject testClassIn(String folder, String name, String body) {
        privateFiles.putAll(testSource(folder, name, marked(body)));
        return this;
    }

    GeneratedProject file(String path, String text) {
        privateFiles.put(path, marked(text));
        return this;
    }

    GeneratedProject option(String words) {
        options.add(marked(words));
        return this;
    }

    private String marked(String text) {
        return text.replace("CHECK", "assertEquals(\"[MARK]\", Sign.label(\"MARK\"));")
                .replace("MARK", currentMarker);
    }

    private SortedMap<String, String> solution() {
        SortedMap<String, String> files = sharedFiles();
        files.putAll(sign(statements + "return Frame.LEFT + name.strip() + \"]\";", members.get("Sign")));
        files.putAll(frame(members.get("Frame")));
        testSource(layout.tests, "SignTest", members.get("SignTest"))
                .forEach((path, text) -> files.put(path, text + secondClasses));
        files.putAll(privateFiles);
        return files;
    }

    private SortedMap<String, String> sharedFiles() {
        SortedMap<String, String> files = new TreeMap<>(Map.of("README.md", README, DATA, "south"));
        if (layout == Layout.MAVEN) {
            files.put("pom.xml", POM);
        } else if (layout == Layout.ECLIPSE) {
            files.put(".classpath", ECLIPSE_CLASS_PATH);
        }
        return files;
    }

    private Map<String, String> stub() {
        return kind.stub.apply(this);
    }

    private Map<String, String> sign(String body, String otherMembers) {
        String label = "public static String label(String name) {\n" + body.indent(4) + "}\n";
        return source(layout.code, packages.code, importOf(packages.given), "Sign", label + otherMembers);
    }

    private Map<String, String> frame(String body) {
        return source(layout.code, packages.given, "", "Frame", body);
    }

    private Map<String, String> testSource(String folder, String name, String body) {
        return source(
                folder, packages.tests, TEST_IMPORTS + importOf(packages.code) + importOf(packages.given), name, body);
    }

    private String importOf(String inPackage) {
        return packages == Packages.SEVERAL ? "import " + inPackage + ".*;\n" : "";
    }

    private static Map<String, String> source(
            String folder, String inPackage, String imports, String name, String body) {
        String text = imports + "\npublic class " + name + " {\n" + body.indent(4) + "}\n";
        return inPackage.isEmpty()
                ? Map.of(folder + name + ".java", text)
                : Map.of(
                        folder + inPackage.replace('.', '/') + "/" + name + ".java",
                        "package " + inPackage + ";\n\n" + text);
    }

    @Override
    public String toString() {
        return "%s, layout %s, packages %s, starter %s".formatted(kind, layout, packages, starter);
    }
}
