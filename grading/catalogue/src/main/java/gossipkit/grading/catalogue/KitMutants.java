package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.MutantModule;
import gossipkit.grading.core.submission.MutantModule.Opened;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.DiffText;
import gossipkit.mutants.MutantDiff;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/** What the grader gets to see of this module. */
public final class KitMutants implements MutantModule {

    private static MutantCatalogue ofKit;

    private final Supplier<MutantCatalogue> catalogue;

    /** Of the diffs in the module {@code mutants}. */
    public KitMutants() {
        this(KitMutants::ofKit);
    }

    KitMutants(Supplier<MutantCatalogue> catalogue) {
        this.catalogue = catalogue;
    }

    /** Read once: the diffs are on the class path, and some hundred. */
    static synchronized MutantCatalogue ofKit() {
        if (ofKit == null) {
            ofKit = MutantCatalogue.in(CodeSources.of(MutantDiff.class));
        }
        return ofKit;
    }

    public MutantModule with(SortedMap<Path, String> ofCourse) {
        MutantCatalogue all = catalogue.get().with(ofCourse);
        return new KitMutants(() -> all);
    }

    @Override
    public List<Path> codeSources() {
        return List.of(CodeSources.of(KitMutants.class), CodeSources.of(MutantDiff.class));
    }

    @Override
    public List<KnownMutant> list() {
        return catalogue.get().entries().stream()
                .map(MutantCatalogue.Entry::mutant)
                .toList();
    }

    @Override
    public SortedMap<String, String> sources(KnownMutant mutant, Path solution) throws IOException {
        try {
            return ActiveCourse.changesReference(mutant.lab().id())
                    ? diffOf(mutant).applyToEdited(Sources.read(solution))
                    : diffOf(mutant).apply(Sources.read(solution));
        } catch (BrokenMutant e) {
            throw MutantCatalogue.broken(mutant.id(), e);
        }
    }

    private MutantDiff diffOf(KnownMutant mutant) {
        return catalogue.get().entries().stream()
                .filter(entry -> entry.lab().equals(mutant.lab()))
                .map(MutantCatalogue.Entry::diff)
                .filter(one -> one.header().id().equals(mutant.id()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public List<KnownMutant> misfits(KitFolder kit, Lab lab, List<KnownMutant> mutants) {
        try {
            List<String> ids = new MisfitSearch(lab, Sources.read(kit.solution(lab)))
                    .among(mutants.stream().map(this::diffOf).toList());
            return mutants.stream().filter(mutant -> ids.contains(mutant.id())).toList();
        } catch (IOException e) {
            throw new GraderFault("the reference of " + lab + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    @Override
    public String diff(
            String id, List<String> header, SortedMap<String, String> reference, SortedMap<String, String> edited) {
        try {
            return DiffText.of(id, header, reference, edited);
        } catch (BrokenMutant e) {
            throw MutantCatalogue.broken(id, e);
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
            throw MutantCatalogue.broken(id, e);
        } catch (IOException e) {
            throw new UsageError(e.getMessage());
        }
    }

    @Override
    public Refreshed refresh(KitFolder kit, Lab lab) {
        try {
            Refreshed result = new Workshop(kit.solution(lab), kit.diffs(lab), kit.mutantDrafts()).refresh();
            // A course has its diffs elsewhere, and must not change the kit.
            if (kit.diffs(lab).startsWith(kit.root().resolve("mutants/src"))) {
                new ReferenceDiffs(kit, lab, result).refresh();
            }
            return result;
        } catch (IOException e) {
            throw new UsageError(e.getMessage());
        }
    }
}
