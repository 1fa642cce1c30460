package gossipkit.grading.core.lab;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The first page of a lab's instructions as a lab of its own: the key {@code page} of {@code lab.yaml}.
 *
 * @param hours how long the lab takes if it is marked by this page
 * @param statements the page's sentence and the hints of each property, by the property's id
 * @param symptomChecks the ids of the checks that look for classic mistakes in this marking
 */
public record FirstPage(Lab.Hours hours, Map<String, Clause> statements, Set<String> symptomChecks) {

    static FirstPage read(CardNode page, List<ClassicMistake> mistakes) {
        Map<String, Clause> statements = new LinkedHashMap<>();
        page.get("checks")
                .entries()
                .forEach((id, node) -> statements.put(
                        id,
                        new Clause(
                                id, node.get("says").text(), node.get("hints").texts())));
        List<String> leftOut = page.texts("without");
        Set<String> symptomChecks = mistakes.stream()
                .flatMap(mistake -> mistake.checks().stream())
                .filter(id -> !leftOut.contains(id))
                .collect(Collectors.toUnmodifiableSet());
        return new FirstPage(LabCard.hours(page.get("hours")), Collections.unmodifiableMap(statements), symptomChecks);
    }
}
