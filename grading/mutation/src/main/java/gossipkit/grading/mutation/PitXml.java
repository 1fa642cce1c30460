package gossipkit.grading.mutation;

import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectPackage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.MutationIdentifier;

/** Interprets PIT's {@code mutations.xml}, about any number of labs. The package of a mutated class tells its lab. */
final class PitXml {

    private static final Pattern TEST =
            Pattern.compile("\\[class:[^\\]]*?(\\w+)\\]((?:/\\[nested-class:\\w+\\])*)/\\[[\\w-]+:(\\w+)");
    private static final Pattern NO_CODE = Pattern.compile("(//|/\\*|\\*/|\\* @|import |package ).*|\\*?");

    private PitXml() {}

    /** Whether the file has mutations of that lab's reference. */
    static boolean covers(PitFile file, Lab lab) {
        return !ofReference(file, lab).isEmpty();
    }

    private static List<PitFile.Entry> ofReference(PitFile file, Lab lab) {
        return file.in(SubjectPackage.ofReference(lab));
    }

    /**
     * The mutations of a lab's reference, in the order of the sources: PIT's own order depends on its threads.
     *
     * @param sources the text of the mutated files, by name
     * @param checks the checks that may be named as killers
     * @return empty if a mutation is in a line that has no code, or only deleted checks killed it: then PIT has
     *     seen other sources
     */
    static Optional<PitResults> results(PitFile file, SortedMap<String, String> sources, CheckCatalogue checks) {
        Map<String, String> checkIds = Stream.concat(checks.checks().stream(), checks.guarantees().stream())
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
        List<PitFile.Entry> entries = new ArrayList<>(ofReference(file, checks.lab()));
        entries.sort(Comparator.comparingInt(PitFile.Entry::index));
        for (PitFile.Entry entry : entries) {
            PitMutation mutation = PitMutation.of(details(entry), sources);
            // PIT writes the second field in place of the first if it stops at one killer.
            String tests = entry.text("killingTests") + entry.text("killingTest");
            List<String> killers = checksIn(tests, checkIds);
            boolean killersAreGone = killers.isEmpty()
                    && tests.contains("[class:gossipkit.tests.")
                    // A property in a group of jqwik is recognised only by its name.
                    && checks.checks().stream()
                            .noneMatch(
                                    check -> check.method().getDeclaringClass().isMemberClass()
                                            && tests.contains(
                                                    ":" + check.method().getName() + "("));
            if (killersAreGone || NO_CODE.matcher(mutation.source()).matches()) {
                return Optional.empty();
            }
            List<String> reaching = checksIn(entry.text("succeedingTests"), checkIds);
            mutations.add(
                    mutation.with(entry.status(), killers, Optional.empty()).reachedBy(reaching));
        }
        mutations.sort(Comparator.comparing(PitMutation::file)
                .thenComparingInt(PitMutation::line)
                .thenComparing(PitMutation::key));
        return Optional.of(new PitResults(List.copyOf(mutations)));
    }

    private static MutationDetails details(PitFile.Entry entry) {
        ClassName type = ClassName.fromString(entry.text("mutatedClass"));
        Location method = Location.location(type, entry.text("mutatedMethod"), entry.text("methodDescription"));
        MutationIdentifier id = new MutationIdentifier(method, entry.index(), entry.text("mutator"));
        return new MutationDetails(id, entry.text("sourceFile"), entry.text("description"), entry.line(), 0);
    }

    /** The ids of the checks in a list of tests that PIT separates by bars, sorted. */
    private static List<String> checksIn(String tests, Map<String, String> checkIds) {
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
