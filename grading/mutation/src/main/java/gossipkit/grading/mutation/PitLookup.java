package gossipkit.grading.mutation;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds PIT's results for a lab: in files that the user names, in the cache, or in the file of Maven's last run. Cached
 * results are current if the code has the same fingerprint. A {@code mutations.xml} has no fingerprint, so it is judged
 * by its modification time and by the checks that it names.
 */
public final class PitLookup {

    /** Writes PIT's results in a checkout. */
    static final String COMMAND = "mvn -Pmutation verify";

    private static final String MAVEN_XML = "solution/target/pit-reports/mutations.xml";

    private final KitFolder kit;
    private final PitCache cache;
    private final List<PitFile> userFiles = new ArrayList<>();
    private final Optional<PitFile> mavenReport;
    private final Map<Lab, Optional<PitMarking>> markings = new HashMap<>();
    private final Set<Path> writtenNow = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private final Consumer<String> warnings;

    /**
     * @param files results of PIT for the references of any labs
     * @param warnings receives a message if Maven's file is ignored
     * @throws UsageError if a named file cannot be read, or is about no lab
     */
    public PitLookup(KitFolder kit, List<Path> files, Consumer<String> warnings) {
        this.kit = kit;
        this.warnings = warnings;
        this.cache = new PitCache(kit);
        for (Path file : files) {
            PitFile xml = PitFile.read(file, COMMAND);
            if (Labs.allWhole().stream().noneMatch(lab -> PitXml.covers(xml, lab))) {
                throw new UsageError(file + " has no mutation in a package gossipkit.solution.LAB of this kit:"
                        + " make it with " + COMMAND);
            }
            userFiles.add(xml);
        }
        userFiles.sort(Comparator.comparing(PitFile::written).reversed());
        mavenReport = readIfComplete(kit.root().resolve(MAVEN_XML), warnings);
    }

    /** An interrupted build leaves half a file, which must not stand in the way of a new run. */
    private static Optional<PitFile> readIfComplete(Path file, Consumer<String> warnings) {
        try {
            return Files.exists(file) ? Optional.of(PitFile.read(file, COMMAND)) : Optional.empty();
        } catch (UsageError e) {
            warnings.accept("ignored: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the existing results, without running the checks on any mutant. */
    public PitFindings find(CheckCatalogue checks) {
        Lab lab = checks.lab();
        PitTarget reference = PitTarget.reference(lab, kit);
        if (markingOf(reference).isPresent()
                && userFiles.stream().anyMatch(xml -> PitXml.covers(xml, lab))
                && warned.add(lab.id())) {
            warnings.accept("ignored for " + lab + ": a mutations.xml does not say what a mutant costs in this course");
        }
        PitOutcome ofReference = outcome(reference, checks);
        return new PitFindings(
                ofReference,
                PitTarget.variants(lab, kit).stream()
                        .map(variant -> outcome(variant, checks))
                        .toList(),
                false,
                ofReference.results().isPresent() ? cache.unscored(reference).methods() : List.of());
    }

    /**
     * Runs PIT on each reference of those labs that has no current results. Maven's file does not count, since it has
     * no witnesses.
     */
    public void updateReferences(List<CheckCatalogue> labs, Progress progress) {
        update(labs, lab -> List.of(PitTarget.reference(lab, kit)), progress);
    }

    /** Runs PIT on each variant of those labs that has no current results. */
    public void updateVariants(List<CheckCatalogue> labs, Progress progress) {
        update(labs, lab -> PitTarget.variants(lab, kit), progress);
    }

    private void update(List<CheckCatalogue> labs, Function<Lab, List<PitTarget>> chosen, Progress progress) {
        List<PitTarget> targets = new ArrayList<>();
        for (CheckCatalogue checks : labs) {
            chosen.apply(checks.lab()).stream()
                    .filter(target -> !isCurrent(target, checks))
                    .forEach(targets::add);
        }
        run(targets.stream().filter(target -> cache.find(target).isEmpty()).toList(), any -> List.of(), progress);
        // A mutant that hangs ends its worker, and may then still be undecided.
        while (targets.stream().anyMatch(target -> !isDecided(target))) {
            run(targets.stream().filter(target -> !isDecided(target)).toList(), this::tried, progress);
        }
    }

    private void run(List<PitTarget> targets, Function<PitTarget, List<PitMutation>> tried, Progress progress) {
        new PitJobSplitter(new Subjects(kit), targets, tried, cache::put).run(progress);
        targets.stream().map(cache::file).forEach(writtenNow::add);
    }

    private List<PitMutation> tried(PitTarget target) {
        return cache.find(target).orElseThrow().with(target.exclusions(kit));
    }

    private boolean isDecided(PitTarget target) {
        return markingOf(target)
                .map(marking -> tried(target).stream().allMatch(marking::isDecided))
                .orElse(true);
    }

    private Optional<PitMarking> markingOf(PitTarget target) {
        return markings.computeIfAbsent(target.lab(), PitMarking::of);
    }

    /** Whether {@link #updateReferences} has nothing to do for that lab. */
    public boolean hasReference(CheckCatalogue checks) {
        return isCurrent(PitTarget.reference(checks.lab(), kit), checks);
    }

    private boolean isCurrent(PitTarget target, CheckCatalogue checks) {
        return cache.find(target).isPresent() && isDecided(target)
                || userFileResults(target, checks).isPresent();
    }

    private PitOutcome outcome(PitTarget target, CheckCatalogue checks) {
        PitOutcome wholeLab = outcomeInWholeLab(target, checks);
        return markingOf(target).map(wholeLab::under).orElse(wholeLab);
    }

    /** A file that the user names is the only source if it covers the target. Otherwise: the cache, then Maven. */
    private PitOutcome outcomeInWholeLab(PitTarget target, CheckCatalogue checks) {
        boolean hasUserFile = firstCovering(target, userFiles).isPresent();
        Optional<PitResults> cached = hasUserFile ? Optional.empty() : cache.find(target);
        if (cached.isPresent()) {
            ResultOrigin origin = writtenNow.contains(cache.file(target)) ? ResultOrigin.NOW : ResultOrigin.CACHE;
            return PitOutcome.current(target, cached.get(), target.exclusions(kit), origin);
        }
        Optional<PitResults> results = hasUserFile ? userFileResults(target, checks) : mavenResults(target, checks);
        boolean isStaleIfMissing = hasUserFile
                || Files.exists(cache.file(target))
                || firstCovering(target, mavenReport.stream().toList())
                        .filter(xml -> resultsIfCurrent(xml, target, checks).isEmpty())
                        .isPresent();
        return results.map(found -> found.withUnchanged(cache.unscored(target).mutants()))
                .map(found -> PitOutcome.current(target, found, target.exclusions(kit), ResultOrigin.PIT_FILE))
                .orElse(PitOutcome.missing(target.name(), isStaleIfMissing));
    }

    private Optional<PitResults> userFileResults(PitTarget target, CheckCatalogue checks) {
        return firstCovering(target, userFiles).flatMap(xml -> resultsIfCurrent(xml, target, checks));
    }

    /** Maven's file is used only if it is newer than the cache, since a restored source may have an old timestamp. */
    private Optional<PitResults> mavenResults(PitTarget target, CheckCatalogue checks) {
        long cachedMillis = cache.file(target).toFile().lastModified();
        return firstCovering(target, mavenReport.stream().toList())
                .filter(xml -> xml.written().toMillis() > cachedMillis)
                .flatMap(xml -> resultsIfCurrent(xml, target, checks))
                .filter(results -> coversEachMethod(results, target));
    }

    /** Detects a partial run with {@code -DtargetClasses}. Ignores lambdas, whose numbers depend on the JDK. */
    private boolean coversEachMethod(PitResults results, PitTarget target) {
        Set<String> mutated =
                results.mutations().stream().map(PitMutation::method).collect(Collectors.toSet());
        Optional<String> missing = cache.findMutations(target).mutations().stream()
                .map(PitMutation::method)
                .filter(method -> !mutated.contains(method) && !method.contains("lambda$"))
                .findFirst();
        missing.filter(warned::add)
                .ifPresent(method -> warnings.accept("ignored: " + MAVEN_XML + " covers only a part of " + target.lab()
                        + ": it has no mutant of " + method));
        return missing.isEmpty();
    }

    /** A file does not tell what a mutant costs under a course's marking. */
    private Optional<PitFile> firstCovering(PitTarget target, List<PitFile> files) {
        return files.stream()
                .filter(xml -> target.isReference() && markingOf(target).isEmpty() && PitXml.covers(xml, target.lab()))
                .findFirst();
    }

    private Optional<PitResults> resultsIfCurrent(PitFile xml, PitTarget target, CheckCatalogue checks) {
        return isOlderThanASource(xml, target.lab())
                ? Optional.empty()
                : PitXml.results(xml, target.sources().files(), checks);
    }

    /** The sources are those of the reference and of the checks, without the starters and the labs it does not use. */
    private boolean isOlderThanASource(PitFile xml, Lab lab) {
        String ignoredPaths = Labs.names().stream()
                .filter(other -> !other.equals(lab.id()) && !lab.over().containsKey(other))
                // The simulator, which all labs share, uses the API types of the main lab.
                .map(other -> (other.equals(Labs.FLAGSHIP) ? "tests/" : "(tests/)?") + other)
                .collect(Collectors.joining("|", "gossipkit/(exercise|", ")/.*"));
        List<Path> files = new ArrayList<>(CourseFolder.files(kit.solution(lab)));
        for (String module : List.of("exercise", "tests")) {
            Path folder = kit.root().resolve(module + "/src/main/java");
            CourseFolder.files(folder).stream()
                    .filter(file -> !PathOrder.nameIn(folder, file).matches(ignoredPaths))
                    .forEach(files::add);
        }
        // The time of a folder shows that a source was deleted or renamed. A named file need only be newer
        // than the sources themselves.
        boolean isMavenReport = mavenReport.filter(file -> file == xml).isPresent();
        return files.stream()
                .filter(file -> file.toString().endsWith(".java"))
                .flatMap(file -> isMavenReport ? Stream.of(file, file.getParent()) : Stream.of(file))
                .anyMatch(file -> file.toFile().lastModified() > xml.written().toMillis());
    }
}
