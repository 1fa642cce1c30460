package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.compiler.TrustedCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.core.JacksonException;

/**
 * The reference and mutants in a handout or package of a lab where learners write only tests.
 *
 * @param variants the files of further correct solutions, by name; only a private package has them
 */
public record PublicMutants(
        SortedMap<String, String> reference,
        SortedMap<String, SortedMap<String, String>> variants,
        List<Mutant> mutants) {
    /** The name of the file that holds this record in the project's index. */
    public static final String FILE = "mutants.json";

    /** @param change names the lines that differ from the reference */
    public record Mutant(String change, SortedMap<String, String> files) {}

    /** Empty outside a handout or package. */
    public static Optional<PublicMutants> of(Lab lab) {
        return lab.project().index(FILE, false).map(lines -> {
            try {
                return Json.MAPPER.readValue(String.join("\n", lines), PublicMutants.class);
            } catch (JacksonException e) {
                throw new GraderFault("the mutants of the lab " + lab + " cannot be read: " + e.getMessage(), e);
            }
        });
    }

    /** Compiles the reference and the mutants, and names each mutant by its change. */
    public TestBench bench(Lab lab) {
        SubjectSources given = new SubjectSources("the given code", lab, reference);
        List<SubjectSources> sources = new ArrayList<>(List.of(given));
        variants.forEach((name, files) -> sources.add(new SubjectSources(name, lab, files)));
        int correct = sources.size();
        mutants.forEach(mutant -> sources.add(new SubjectSources(mutant.change(), lab, mutant.files())));
        List<Implementation> all = new TrustedCompiler()
                .compile(sources).stream().map(Implementation::new).toList();
        // The first is the reference: the original of all mutants.
        return new TestBench(given, all.subList(0, correct), all.get(0), all.subList(correct, all.size()));
    }
}
