package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.SourceMutations.Mutation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.pitest.mutationtest.engine.MutationDetails;

@Tag("ci")
class SourceMutationsTest {

    private static final String PACKAGE = "gossipkit.solution.versions";

    /** Records side effects, and ends an endless loop. Its own mutants are not compared. */
    private static final String LOG = """
            public class Log implements java.util.function.BiFunction<Integer, Integer, String> {
                final StringBuilder text = new StringBuilder();
                <T> T see(T value) {
                    if (text.append(value).append(' ').length() > 900) { throw new IllegalStateException(); }
                    return value;
                }
                void note(Object first, Object second) { see(first); see(second); }
                void run(int n, int m) {}
                public String apply(Integer n, Integer m) {
                    try { run(n, m); } catch (RuntimeException e) { text.append(e.getClass()); }
                    return text.toString();
                }
            }
            """;

    private static final String SPECIMEN = """
            public class Specimen extends Log {
                int count;
                void run(int n, int m) {
                    boolean odd = n % 2 != 0;
                    Object value = m > 0 ? (Object) "text" : (Object) n;
                    if (n <= 0 || see(m) > 1) { see('a'); }
                    if (!(n < m && odd) || !(m == 2 || n == 1)) { see('b'); }
                    if (!odd) { see('c'); } else if (!see(m == 0)) { see('d'); }
                    see(!odd);
                    see(n > 1
                            && odd && m != 0
                            || (long) m >= 2L);
                    see(n < m == odd);
                    see(n == 0 | m == 0);
                    if ((odd ? n > 0 : m > 0) || n == m) { see('e'); }
                    if (odd ? n > 1 : m == 1) { see('f'); }
                    int assigned;
                    if (n > 0 && (assigned = see(m)) > 0) { see(assigned); }
                    boolean flag;
                    if (flag = see(odd)) { see('g'); }
                    see(flag);
                    if (value instanceof String text && text.length() > n) { see(text); }
                    if (value instanceof String || n > 1) { see('h'); }
                    if (value instanceof String text || n > 1) { see('i'); }
                    see(value instanceof Integer number);
                    int left = n;
                    while (see(left--) > 0) { see('j'); }
                    see(left);
                    do {
                        see('k');
                    } while (see(++left) < m);
                    for (int i = 0; see(i) < m - 1; i++) { see('l'); }
                    for (int one : new int[] {n, m}) { see(one); }
                    switch (String.valueOf(n)) { case "1": see('m'); break; case "2": see('n'); break; default: }
                    see(switch (m) {
                        case 1 -> n > 0;
                        default -> n == 0;
                    });
                    java.util.function.IntPredicate small = x -> see(x) < 2;
                    see(small.test(n));
                    assert n < 100;
                    note(see(n), count++);
                    see(count);
                    see(length(value));
                    see(name(n));
                    see(share(n, m));
                }
                int length(Object value) {
                    if (!(value instanceof String text)) {
                        return -1;
                    }
                    return see(text).length();
                }
                String name(int n) {
                    final String name;
                    try {
                        if (n == 1) { name = "one"; } else { name = "many"; }
                        return name;
                    } finally {
                        see(n > 2);
                    }
                }
                int share(int n, int m) {
                    return n / m;
                }
            }
            """;

    private final Subjects subjects = new Subjects();

    @Test
    void theEditsBehaveExactlyAsPitsDefaultMutantsDo() throws Exception {
        SubjectSources sources = withClasses(Map.of("Specimen", SPECIMEN));
        CompiledSubject original = subjects.compileWithoutGate(sources);
        PitEngine pit = new PitEngine(original, "DEFAULTS");
        List<List<String>> ofPit = new ArrayList<>();
        for (MutationDetails mutation : pit.mutations()) {
            if (mutation.getFilename().equals("Specimen.java")) {
                Map<String, byte[]> classes = new HashMap<>(original.classes());
                classes.put(
                        PACKAGE + ".Specimen",
                        pit.mutater().getMutation(mutation.getId()).getBytes());
                ofPit.add(behaviour(classes, "Specimen"));
            }
        }
        List<String> edits = SourceMutations.of(sources.files(), original).stream()
                .flatMap(List::stream)
                .filter(mutation -> mutation.file().equals("Specimen.java"))
                .distinct()
                .map(Mutation::texts)
                .map(texts -> texts.get(0).replace("package " + PACKAGE + "; ", ""))
                .toList();
        Map<String, String> renamed = new TreeMap<>();
        edits.forEach(text -> renamed.put("Edit" + renamed.size(), text.replace("Specimen", "Edit" + renamed.size())));
        Map<String, byte[]> edited =
                subjects.compileWithoutGate(withClasses(renamed)).classes();

        assertThat(ofPit).hasSizeGreaterThan(60);
        for (String name : renamed.keySet()) {
            assertThat(ofPit.remove(behaviour(edited, name)))
                    .as("PIT has a mutant like %s", renamed.get(name))
                    .isTrue();
        }
        assertThat(ofPit.size()).as("mutants of PIT without an edit").isZero();
    }

    private SubjectSources withClasses(Map<String, String> classes) throws Ungradable {
        SubjectSources reference = subjects.find("solution:versions");
        SortedMap<String, String> files = new TreeMap<>(reference.files());
        files.put("Log.java", "package " + PACKAGE + "; " + LOG);
        classes.forEach((name, text) -> files.put(name + ".java", "package " + PACKAGE + "; " + text));
        return new SubjectSources("it", reference.lab(), files);
    }

    private static List<String> behaviour(Map<String, byte[]> classes, String name) throws Exception {
        ClassLoader loader = new ClassLoader(null) {
            @Override
            protected Class<?> findClass(String wanted) {
                return defineClass(wanted, classes.get(wanted), 0, classes.get(wanted).length);
            }
        };
        List<String> logs = new ArrayList<>();
        for (int n = -1; n <= 4; n++) {
            for (int m = -1; m <= 3; m++) {
                Object code =
                        loader.loadClass(PACKAGE + "." + name).getConstructor().newInstance();
                logs.add((String) BiFunction.class
                        .getMethod("apply", Object.class, Object.class)
                        .invoke(code, n, m));
            }
        }
        return logs;
    }
}
