package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** PIT's {@code mutations.xml}, about any number of labs. The package of a mutated class tells its lab. */
final class PitXml {

    private static final Pattern TEST =
            Pattern.compile("\\[class:[^\\]]*?(\\w+)\\]((?:/\\[nested-class:\\w+\\])*)/\\[[\\w-]+:(\\w+)");
    private static final Pattern NO_CODE = Pattern.compile("(//|/\\*|\\*/|\\* @|import |package ).*|\\*?");

    private final PitFile file;

    private PitXml(PitFile file) {
        this.file = file;
    }

    /** @throws UsageError if there is no such file, or PIT has not written it to the end */
    static PitXml read(Path file) {
        return new PitXml(PitFile.read(file));
    }

    FileTime written() {
        return file.written();
    }

    /** Whether it has mutations of that lab's reference. */
    boolean covers(Lab lab) {
        return !file.in(referencePackage(lab)).isEmpty();
    }

    static String referencePackage(Lab lab) {
        return "gossipkit.solution." + lab;
    }

    /**
     * The mutations in one package, in the order of the sources: PIT's own order depends on its threads.
     *
     * @param sources the text of the mutated files, by name
     * @param checks the checks that may be named as killers
     * @return empty if a mutation is in a line that has no code: then PIT has seen other sources
     */
    Optional<PitResults> results(String packageName, SortedMap<String, String> sources, Collection<CheckInfo> checks) {
        Map<String, String> checkIds = checks.stream()
                .collect(Collectors.toMap(
                        check -> testName(
                                check.type().getSimpleName(),
                                check.nested().stream()
                                                .map(type -> "/[nested-class:" + type.getSimpleName() + "]")
                                                .collect(Collectors.joining())
                                        + check.method().getName()),
                        CheckInfo::id,
                        (one, other) -> one));
        List<PitMutation> mutations = new ArrayList<>();
        List<PitFile.Entry> entries = new ArrayList<>(file.in(packageName));
        entries.sort(Comparator.comparingInt(PitFile.Entry::index));
        for (PitFile.Entry entry : entries) {
            PitMutation mutation = PitMutation.of(
                    sources,
                    entry.text("sourceFile"),
                    entry.line(),
                    entry.text("mutatedMethod"),
                    entry.text("mutator"),
                    entry.text("description"));
            if (NO_CODE.matcher(mutation.source()).matches()) {
                return Optional.empty();
            }
            mutations.add(
                    mutation.with(entry.status(), killers(entry.text("killingTests"), checkIds), Optional.empty()));
        }
        mutations.sort(Comparator.comparing(PitMutation::file)
                .thenComparingInt(PitMutation::line)
                .thenComparing(PitMutation::key));
        return Optional.of(new PitResults(List.copyOf(mutations)));
    }

    /** The ids of the checks in a list of tests that PIT separates by bars, sorted. */
    private static List<String> killers(String tests, Map<String, String> checkIds) {
        return Arrays.stream(tests.split("\\|"))
                .map(TEST::matcher)
                .filter(Matcher::find)
                .map(found -> checkIds.get(testName(found.group(1), found.group(2) + found.group(3))))
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** PIT may have run the checks in a class that inherits them: LeaveTest has those of LeaveChecks. */
    private static String testName(String type, String method) {
        return type.replaceFirst("(Test|Checks)$", "") + "." + method;
    }
}
