package gossipkit.mutants;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.MutantModule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/** What the grader gets to see of this module. */
public final class KitMutants implements MutantModule {

    private static List<MutantCatalogue> ofKit;

    private final Supplier<List<MutantCatalogue>> catalogues;

    /** Of the diffs in this module. */
    public KitMutants() {
        this(KitMutants::ofKit);
    }

    KitMutants(Supplier<List<MutantCatalogue>> catalogues) {
        this.catalogues = catalogues;
    }

    /** Read once: the diffs are on the class path, and some hundred. */
    private static synchronized List<MutantCatalogue> ofKit() {
        if (ofKit == null) {
            ofKit = MutantCatalogue.ofKit();
        }
        return ofKit;
    }

    public MutantModule with(SortedMap<Path, String> ofCourse) {
        List<MutantCatalogue> all = MutantCatalogue.withCourse(catalogues.get(), ofCourse);
        return new KitMutants(() -> all);
    }

    @Override
    public List<KnownMutant> list() {
        return catalogues.get().stream()
                .flatMap(catalogue ->
                        catalogue.diffs().stream().map(diff -> diff.header().mutant(catalogue.lab())))
                .toList();
    }

    @Override
    public SortedMap<String, String> sources(KnownMutant mutant, Path solution) throws IOException {
        MutantDiff diff = catalogues.get().stream()
                .filter(catalogue -> catalogue.lab().equals(mutant.lab()))
                .flatMap(catalogue -> catalogue.diffs().stream())
                .filter(one -> one.header().id().equals(mutant.id()))
                .findFirst()
                .orElseThrow();
        try {
            return diff.apply(Sources.read(solution));
        } catch (BrokenMutant e) {
            throw e.in(mutant.id());
        }
    }

    @Override
    public String diff(
            String id, List<String> header, SortedMap<String, String> reference, SortedMap<String, String> edited) {
        try {
            return DiffText.of(id, header, reference, edited);
        } catch (BrokenMutant e) {
            throw e.in(id);
        }
    }

    @Override
    public Opened openOrWrite(KitFolder kit, Lab lab, String id) {
        Workshop workshop = new Workshop(kit.solution(lab), kit.diffs(lab), kit.mutantDrafts());
        try {
            if (workshop.isOpen(id)) {
                workshop.close(id);
                return new Opened(false, List.of());
            }
            return new Opened(true, workshop.open(id));
        } catch (BrokenMutant e) {
            throw e.in(id);
        } catch (IOException e) {
            throw new UsageError(e.getMessage());
        }
    }

    @Override
    public Refreshed refresh(KitFolder kit, Lab lab) {
        try {
            return CatalogueRefresh.run(kit.solution(lab), kit.diffs(lab));
        } catch (IOException e) {
            throw new UsageError(e.getMessage());
        }
    }
}
