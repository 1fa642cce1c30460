package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.Rule;
import java.util.List;

/**
 * What one check is good for.
 *
 * @param check its id
 * @param rules the ids of the rules that it guards, whether or not a known mutant breaks them
 * @param kills the ids of the mutants that it kills
 * @param alone those that no other check kills
 */
public record CheckKills(String check, List<String> rules, List<String> kills, List<String> alone) {

    static CheckKills of(String check, List<Rule> rules, List<MutantResult> mutants) {
        List<MutantResult> killed = mutants.stream()
                .filter(result -> result.killedBy().contains(check))
                .toList();
        return new CheckKills(
                check,
                rules.stream().map(Rule::id).toList(),
                killed.stream().map(result -> result.mutant().id()).toList(),
                killed.stream()
                        .filter(result -> result.killedBy().size() == 1)
                        .map(result -> result.mutant().id())
                        .toList());
    }
}
