package gossipkit.grading.core.lab;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The first page of a lab's instructions as a lab of its own: the key {@code page} of {@code lab.yaml}.
 *
 * @param hours how long the lab takes if it is marked by this page
 * @param statements the page's sentence and the hints of each property, by the property's id
 * @param shared the same for the checks that run in every marking, whose own words cite the detailed rules
 * @param symptomChecks the ids of the checks that look for classic mistakes in this marking
 */
public record FirstPage(
        Lab.Hours hours, Map<String, Clause> statements, Map<String, Clause> shared, Set<String> symptomChecks) {

    /** A pattern for the heading that follows the first page in README.md or README.fr.md. */
    public static final String END_HEADING = "(?m)^## (The lab in detail|L'exercice en détail)$";

    static FirstPage read(CardNode page, List<ClassicMistake> mistakes) {
        Map<String, Clause> shared = clauses(page.find("shared"));
        List<String> leftOut = page.texts("without");
        Set<String> symptomChecks = new HashSet<>();
        for (ClassicMistake mistake : mistakes) {
            List<String> checks = mistake.checks().stream()
                    .filter(id -> !leftOut.contains(id))
                    .toList();
            symptomChecks.addAll(checks);
            Optional.ofNullable(shared.remove(mistake.letter()))
                    .ifPresent(words -> checks.forEach(id -> shared.putIfAbsent(id, words)));
        }
        return new FirstPage(
                LabCard.hours(page.get("hours")),
                Collections.unmodifiableMap(clauses(Optional.of(page.get("checks")))),
                Collections.unmodifiableMap(shared),
                Set.copyOf(symptomChecks));
    }

    private static Map<String, Clause> clauses(Optional<CardNode> list) {
        Map<String, Clause> clauses = new LinkedHashMap<>();
        list.map(CardNode::entries)
                .orElse(Map.of())
                .forEach((id, node) -> clauses.put(
                        id,
                        new Clause(
                                id, node.get("says").text(), node.get("hints").texts())));
        return clauses;
    }
}
