package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.JavaLexer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The dependencies that the scripts of a Gradle project spell out or take from a version catalog, as a pom. One that a
 * script computes is left out, since only Gradle could tell its value.
 */
final class GradleDependencies {

    /** Kotlin puts the name in quotes where it has no accessor for it, as in {@code subprojects}. */
    private static final Pattern CONFIGURATION =
            Pattern.compile("(?i)\"?(test)?(implementation|api|compile|runtime)(Only)?\"?|mavenBom");

    /** Matches {@code group: 'a', name: 'b', version: '1'}, and the same with equals signs. */
    private static final String NAMED_ARGUMENTS =
            "group\\W+(?<group>[\\w.-]+)\\W+name\\W+(?<name>[\\w.-]+)['\"](\\W+version\\W+?['\"](?<version>[^'\"]+))?";

    /** Matches {@code libs.a.b}, {@code rootProject.libs.a}, and {@code libs.findLibrary("a-b")} in a convention plugin. */
    private static final String ACCESSOR =
            "((rootProject|project)\\.)*(?<catalog>\\w+)\\.(find(?<table>Library|Bundle)\\W+)?(?<alias>\\w[\\w.-]*)";

    private static final Pattern ARGUMENT = Pattern.compile("(?<platform>[pP]latform\\s*\\(\\s*)?(" + NAMED_ARGUMENTS
            + "|['\"](?<literal>[^'\"]*)['\"]|" + ACCESSOR + ")");

    private final Map<String, VersionCatalog> catalogs;
    private final List<Coordinates> libraries = new ArrayList<>();
    private final Set<Coordinates> platforms = new LinkedHashSet<>();
    private final Map<String, Coordinates> versioned = new LinkedHashMap<>();

    GradleDependencies(GradleBuild build) {
        catalogs = build.catalogs();
        build.scripts().forEach(this::read);
    }

    private void read(String script) {
        List<Token> tokens = JavaLexer.scan(script);
        Deque<String> blocks = new ArrayDeque<>();
        for (int i = 1; i < tokens.size(); i++) {
            String before = tokens.get(i - 1).text();
            String token = tokens.get(i).text();
            if (token.equals("{")) {
                blocks.push(before);
            } else if (token.equals("}")) {
                blocks.poll();
            } else if (CONFIGURATION.matcher(before).matches() && !token.equals(".")) {
                String arguments = argumentsAt(script, tokens.subList(i, tokens.size()));
                add(arguments, before.equals("mavenBom"), blocks.contains("constraints"));
            }
        }
    }

    /** The arguments of a call. In Groovy they need no parentheses, and go on in the next line after a comma. */
    private static String argumentsAt(String script, List<Token> tokens) {
        Token last = tokens.getFirst();
        int depth = 0;
        for (Token token : tokens) {
            boolean startsLine =
                    token != last && script.substring(last.end(), token.start()).contains("\n");
            if (depth == 0
                    && (token.text().matches("[{};]")
                            || startsLine && !last.text().equals(","))) {
                break;
            } else if (token.text().equals("(")) {
                depth++;
            } else if (token.text().equals(")")) {
                depth--;
            }
            last = token;
        }
        return script.substring(tokens.getFirst().start(), last.end());
    }

    private void add(String arguments, boolean isBom, boolean isConstraint) {
        for (Matcher argument = ARGUMENT.matcher(arguments); argument.find(); ) {
            for (Coordinates library : librariesIn(argument)) {
                if (isBom || argument.group("platform") != null) {
                    platforms.add(library);
                } else if (!isConstraint) {
                    libraries.add(library);
                }
                if (!library.version().isEmpty()) {
                    versioned.putIfAbsent(library.module(), library);
                }
            }
        }
    }

    private List<Coordinates> librariesIn(Matcher argument) {
        if (argument.group("literal") != null) {
            return Coordinates.parse(argument.group("literal")).stream().toList();
        } else if (argument.group("group") != null) {
            String version = argument.group("version") == null ? "" : ":" + argument.group("version");
            return Coordinates.parse(argument.group("group") + ":" + argument.group("name") + version).stream()
                    .toList();
        }
        VersionCatalog catalog = catalogs.get(argument.group("catalog"));
        String alias = argument.group("alias").replaceFirst("(\\.(asProvider|get))+$", "");
        return catalog == null
                ? List.of()
                : catalog.libraries("Bundle".equals(argument.group("table")) ? "bundles." + alias : alias);
    }

    String asPom() {
        List<Coordinates> boms = platforms.stream()
                .filter(bom -> !bom.version().isEmpty() && !isJunit(bom))
                .toList();
        Stream<Coordinates> needed = libraries.stream()
                .map(library -> versioned.getOrDefault(library.module(), library))
                .filter(library -> !library.version().isEmpty() || !boms.isEmpty() && !isJunit(library))
                .distinct();
        return "<project><modelVersion>4.0.0</modelVersion>" + new Coordinates("course", "exercise", "1").asXml()
                + "<dependencyManagement>" + dependencies(boms.stream(), "<type>pom</type><scope>import</scope>")
                + "</dependencyManagement>" + dependencies(needed, "") + "</project>";
    }

    /** Gradle finds the versions of JUnit's parts without a platform, and Maven does not. The kit has them anyway. */
    private static boolean isJunit(Coordinates library) {
        return (library.group() + ".").startsWith("org.junit.");
    }

    private static String dependencies(Stream<Coordinates> libraries, String more) {
        return libraries
                .map(library -> "<dependency>" + library.asXml() + more + "</dependency>")
                .collect(Collectors.joining("\n", "<dependencies>", "</dependencies>"));
    }
}
