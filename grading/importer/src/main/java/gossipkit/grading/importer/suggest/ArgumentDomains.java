package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Term;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The fuzzer's {@link ArgumentDomain} for each <i>place</i>: an argument position, or a position inside one. */
final class ArgumentDomains {

    private final Map<String, ArgumentDomain> byPlace = new HashMap<>();
    private final Map<Term, Set<InputNovelty>> noveltyByCall = new HashMap<>();
    private final ArgumentDomain unknown;

    ArgumentDomains(RecordedCalls examples, ReferenceConstants constants) {
        Map<String, Set<Term>> values = new HashMap<>();
        examples.calls()
                .forEach(call -> visit(
                        "",
                        call,
                        (place, value) -> values.computeIfAbsent(place, first -> new LinkedHashSet<>())
                                .add(value)));
        values.forEach((place, all) -> byPlace.put(place, new ArgumentDomain(all, constants)));
        unknown = new ArgumentDomain(List.of(), constants);
    }

    /** The key for the place of the parent's part at that index. All elements of a container share one place. */
    static String placeOf(String place, Term parent, int index) {
        return (parent.isCall() ? parent.type() + parent.text() : place) + "/" + (parent.isContainer() ? 0 : index);
    }

    private static void visit(String place, Term parent, BiConsumer<String, Term> visitor) {
        for (int index = 0; index < parent.parts().size(); index++) {
            String inner = placeOf(place, parent, index);
            visitor.accept(inner, parent.parts().get(index));
            visit(inner, parent.parts().get(index), visitor);
        }
    }

    ArgumentDomain at(String place) {
        return byPlace.getOrDefault(place, unknown);
    }

    Set<InputNovelty> noveltyOf(Sequence sequence) {
        Set<InputNovelty> found = EnumSet.noneOf(InputNovelty.class);
        sequence.statements().forEach(one -> found.addAll(noveltyByCall.computeIfAbsent(one.call(), this::noveltyOf)));
        return found;
    }

    private Set<InputNovelty> noveltyOf(Term call) {
        Set<InputNovelty> found = EnumSet.noneOf(InputNovelty.class);
        visit("", call, (place, value) -> found.addAll(at(place).noveltyOf(value)));
        return found;
    }
}
