package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The list of mutations that nobody could notice, with the proof of each: entries, and indented below them the proof.
 */
final class EquivalentMutations {

    private static final String PROOF_INDENT = "    ";

    private final Map<String, String> proofs;

    private EquivalentMutations(Map<String, String> proofs) {
        this.proofs = proofs;
    }

    /**
     * Empty if there is no such file.
     *
     * @throws UsageError if it cannot be read
     */
    static EquivalentMutations read(Path file) {
        try {
            return parse(Files.exists(file) ? TextFile.contentOf(file).lines().toList() : List.of());
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ", the list of equivalent mutations");
        }
    }

    static EquivalentMutations parse(List<String> lines) {
        Map<String, String> proofs = new LinkedHashMap<>();
        Set<String> entries = new LinkedHashSet<>();
        boolean inProof = false;
        for (String line : lines) {
            if ((line.startsWith(PROOF_INDENT) || line.startsWith("\t")) && !line.isBlank()) {
                inProof = true;
                entries.forEach(entry -> proofs.merge(entry, line.strip(), (proof, more) -> proof + " " + more));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                if (inProof) {
                    entries.clear();
                    inProof = false;
                }
                entries.add(withoutLambdaNumber(line.strip()));
            }
        }
        return new EquivalentMutations(proofs);
    }

    /** Why nobody could notice that one, if it is in the list. */
    Optional<String> proof(String entry) {
        return Optional.ofNullable(proofs.get(withoutLambdaNumber(entry)));
    }

    /** Each release of javac may number lambdas in another way, and so does one more lambda in the class. */
    private static String withoutLambdaNumber(String entry) {
        return entry.replaceFirst("^(\\S*\\.lambda\\$\\S*)\\$\\d+ ", "$1 ");
    }
}
