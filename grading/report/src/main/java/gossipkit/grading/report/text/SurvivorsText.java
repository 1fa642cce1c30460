package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.PitFile.Entry;
import gossipkit.grading.core.base.TextFile;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows a learner which PIT mutants of their class survive their own tests, at their lines in the source. */
public final class SurvivorsText {

    private static final String SOURCES = "exercise/src/main/java/";
    private static final String SURVIVED = "SURVIVED";
    private static final String NOT_RUN = "NO_COVERAGE";

    private final Path kit;
    private final Paint paint;

    /** @param kit the root of the learner's kit */
    public SurvivorsText(Path kit, Paint paint) {
        this.kit = kit;
        this.paint = paint;
    }

    /** Whether any test runs the code of any of those mutations. */
    public static boolean isTested(List<Entry> mutations) {
        return count(mutations, NOT_RUN) < mutations.size();
    }

    public static boolean hasSurvivors(List<Entry> mutations) {
        return count(mutations, SURVIVED) > 0;
    }

    /** Lists the surviving and the uncovered mutants of each file, and then the totals. */
    public String of(String lab, List<Entry> mutations) {
        StringBuilder text = new StringBuilder();
        mutations.stream()
                .sorted(Comparator.comparingInt(Entry::line).thenComparing(SurvivorsText::method))
                .collect(Collectors.groupingBy(SurvivorsText::pathOf, TreeMap::new, Collectors.toList()))
                .forEach((path, ofFile) -> text.append(file(path, ofFile)));
        long survived = count(mutations, SURVIVED);
        long notRun = count(mutations, NOT_RUN);
        return text + lab + ": your tests notice " + (mutations.size() - survived - notRun) + " of " + mutations.size()
                + " changes; " + survived + " survived, " + notRun + " in code that no test runs\n";
    }

    private String file(String path, List<Entry> mutations) {
        if (!isTested(mutations)) {
            return path + "\n  no test runs this file\n\n";
        }
        String findings = survivors(path, mutations) + notRun(mutations);
        return findings.isEmpty() ? "" : path + "\n" + findings + "\n";
    }

    private String survivors(String path, List<Entry> mutations) {
        List<String> source = TextFile.read(kit.resolve(path)).lines().toList();
        Map<Integer, Map<String, Long>> changesByLine = withStatus(mutations, SURVIVED).stream()
                .collect(Collectors.groupingBy(
                        Entry::line,
                        TreeMap::new,
                        Collectors.groupingBy(SurvivorsText::change, TreeMap::new, Collectors.counting())));
        StringBuilder text = new StringBuilder();
        changesByLine.forEach((line, changes) -> {
            String code = line >= 1 && line <= source.size() ? source.get(line - 1) : "";
            text.append(String.format("%5d | ", line) + sanitized(code.strip()) + "\n");
            changes.forEach((change, times) -> text.append("      |   " + paint.bad("survived") + ": " + change)
                    .append(times > 1 ? " (at " + times + " places)\n" : "\n"));
        });
        return text.toString();
    }

    private String notRun(List<Entry> mutations) {
        Map<String, List<Integer>> lines = withStatus(mutations, NOT_RUN).stream()
                .collect(Collectors.groupingBy(
                        SurvivorsText::method,
                        LinkedHashMap::new,
                        Collectors.mapping(Entry::line, Collectors.toList())));
        StringBuilder text = new StringBuilder();
        lines.forEach((method, all) -> {
            List<String> numbers = all.stream().distinct().map(String::valueOf).toList();
            text.append("  ")
                    .append(paint.weak("no test runs " + (numbers.size() == 1 ? "line " : "lines ")
                            + String.join(", ", numbers) + " in " + method))
                    .append('\n');
        });
        return text.toString();
    }

    private static String pathOf(Entry mutation) {
        String type = mutation.text("mutatedClass");
        return SOURCES + type.substring(0, type.lastIndexOf('.') + 1).replace('.', '/') + mutation.text("sourceFile");
    }

    /** A lambda counts as the method that it is written in. */
    private static String method(Entry mutation) {
        String name = mutation.text("mutatedMethod").replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1");
        return name.equals("<init>") || name.equals("new") ? "the constructor" : sanitized(name);
    }

    /** PIT's words, without the packages and without the method that the line is in anyway. */
    private static String change(Entry mutation) {
        return sanitized(mutation.text("description")
                .replaceFirst(" for \\S+::\\S+$", "")
                .replaceAll("(\\w+/)+", "")
                .replace("::", "."));
    }

    private static String sanitized(String text) {
        return Harmless.line(text, Harmless.CHARS_MAX);
    }

    private static List<Entry> withStatus(List<Entry> mutations, String status) {
        return mutations.stream().filter(one -> one.status().equals(status)).toList();
    }

    private static long count(List<Entry> mutations, String status) {
        return withStatus(mutations, status).size();
    }
}
