package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The templates from which an author's new lab is generated. Their placeholders are {@code @lab@} for the lab's name,
 * {@code @Lab@} for its interface and {@code @Class@} for the learner's class.
 */
public enum LabTemplate {
    /** The learner's class is a plain object. */
    DATA,
    /** The learner's class is a member that exchanges messages. */
    PROTOCOL;

    private static final String FOLDER = "gossipkit/grading/instructor/authoring/";
    private static final Pattern IMPORTS = Pattern.compile("(?m)(^import (?!static).*;\n)+");
    private static final Pattern IMPORTED = Pattern.compile("(?m)^import [\\w.@]+\\.(\\w+);");
    private static final Pattern CREATED = Pattern.compile("new ([A-Z]\\w*)[(<]");
    private static final Pattern JAVA_FILE = Pattern.compile(".*/(\\w+)\\.java");

    /** @throws UsageError if there is no such kind of lab */
    public static LabTemplate ofKind(String kind) {
        return Stream.of(values())
                .filter(template -> template.name().equalsIgnoreCase(kind))
                .findFirst()
                .orElseThrow(() ->
                        new UsageError("--kind must be data or protocol, not \"" + Harmless.part(kind, 60) + "\""));
    }

    /** The text of each file by its path from the root of the kit. */
    SortedMap<String, String> fill(String lab, String interfaceName, String className) {
        UnaryOperator<String> fillIn = text ->
                text.replace("@lab@", lab).replace("@Lab@", interfaceName).replace("@Class@", className);
        SortedMap<String, String> files = new TreeMap<>();
        read().forEach((path, text) -> files.put(fillIn.apply(path), withSortedImports(fillIn.apply(text))));
        return files;
    }

    /** Sorts the imports again, because their order depends on the lab's name. */
    private static String withSortedImports(String text) {
        return IMPORTS.matcher(text)
                .replaceAll(imports -> imports.group()
                        .lines()
                        .sorted(Comparator.comparing(line -> line.replace(";", "")))
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    /** Names that a placeholder must not get: the lab's own types, and those used in files with the placeholder. */
    Set<String> reservedTypeNames(String placeholder) {
        Set<String> types = new TreeSet<>();
        read().forEach((path, text) -> {
            if (text.contains(placeholder)) {
                IMPORTED.matcher(text).results().forEach(imported -> types.add(imported.group(1)));
                CREATED.matcher(text).results().forEach(created -> types.add(created.group(1)));
            }
            JAVA_FILE.matcher(path).results().forEach(file -> types.add(file.group(1)));
        });
        return types;
    }

    private Map<String, String> read() {
        Map<String, String> files = new TreeMap<>();
        try {
            for (String kind : List.of("common", name().toLowerCase(Locale.ROOT))) {
                String folder = FOLDER + kind + "/";
                CodeSources.contents(CodeSources.of(LabTemplate.class), path -> path.startsWith(folder))
                        .forEach((path, content) ->
                                files.put(path.substring(folder.length()), TextFile.decode(content)));
            }
        } catch (IOException e) {
            throw new GraderFault("the templates of a lab cannot be read: " + e.getMessage(), e);
        }
        files.replaceAll((path, text) -> text.replace("\r\n", "\n"));
        return files;
    }
}
