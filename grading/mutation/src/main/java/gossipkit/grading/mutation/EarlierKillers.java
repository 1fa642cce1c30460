package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Property;
import org.junit.platform.commons.support.AnnotationSupport;

/** Remembers which checks killed each mutant, so that they run first next time. Outdated entries only cost time. */
final class EarlierKillers {

    /** A constant in place of the hashes of checks and code, so that the entries stay valid after an edit. */
    private static final String NO_HASH = "";

    private final CheckCatalogue catalogue;
    private final FailureRecord committed;
    private final ResultStore store;

    EarlierKillers(KitFolder kit, CheckCatalogue catalogue, FailureRecord committed) {
        this.catalogue = catalogue;
        this.committed = committed;
        this.store = new ResultStore(ResultStore.inCache(kit, catalogue.lab(), "earlier killers"), "", NO_HASH);
    }

    void remember(KnownMutant mutant, MutantFailures found) {
        store.put(mutant.id(), NO_HASH, found);
    }

    /** The killers that still exist, the cheapest first. */
    List<CheckInfo> of(KnownMutant mutant) {
        Map<String, String> failed = store.find(mutant.id(), NO_HASH, MutantFailures.class)
                .or(() -> committed.findEarlier(mutant))
                .map(MutantFailures::checks)
                .orElse(Map.of());
        return (mutant.bonus() ? catalogue.checks() : catalogue.base())
                .stream()
                        .filter(check -> failed.containsKey(check.id()))
                        .sorted(Comparator.comparingInt(EarlierKillers::tries))
                        .toList();
    }

    /** The number of tries estimates a check's cost. A measured time would make the order depend on the load. */
    private static int tries(CheckInfo check) {
        return AnnotationSupport.findAnnotation(check.method(), Property.class)
                .map(property -> property.tries() == Property.TRIES_NOT_SET ? Integer.MAX_VALUE : property.tries())
                .orElse(1);
    }
}
