package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.lab.Labs;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a folder is a Canvas download, and parses its names. A single name is ambiguous:
 * {@code lab_4_1041_Okafor.zip} could be upload 1041 of a learner "lab". So the whole folder decides.
 */
final class CanvasDownloadDetector {

    /** Canvas's user ids and upload ids have more digits than the number of a lab or a team. */
    private static final int NUMBER_DIGITS_MIN = 3;

    /** One learner is unlikely to hand in this many separate pieces of work. */
    private static final int IMPLAUSIBLE_WORKS_MIN = 3;

    private static final Pattern DOCUMENT = Pattern.compile("(?i).*\\.(pdf|docx?|odt|txt|md|html|png|jpe?g)");

    /** What Canvas or a browser adds if a file of that name was there before, and the file extension. */
    private static final Pattern COPY_AND_ENDING = Pattern.compile("(-\\p{XDigit}+| \\(\\d+\\))*+(\\.\\w+)*+$");

    private final Optional<Roster> roster;

    private CanvasDownloadDetector(Optional<Roster> roster) {
        this.roster = roster;
    }

    /** The parsed names, by entry. Empty if the folder is no Canvas download. */
    static Map<String, DownloadName> of(List<String> entries, Optional<Roster> roster) {
        CanvasDownloadDetector detector = new CanvasDownloadDetector(roster);
        Map<String, DownloadName> names = detector.likeliestParses(entries);
        return detector.isCanvas(names, entries.size() - names.size()) ? names : Map.of();
    }

    private Map<String, DownloadName> likeliestParses(List<String> entries) {
        Map<String, List<DownloadName>> parses =
                entries.stream().collect(Collectors.toMap(Function.identity(), CanvasNaming::readings));
        Set<String> unambiguous = parses.values().stream()
                .filter(all -> all.size() == 1)
                .map(all -> all.get(0).submission())
                .collect(Collectors.toSet());
        Map<String, Long> usesOfUploadId = parses.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(DownloadName::upload, Collectors.counting()));
        Comparator<DownloadName> likelihood = Comparator.comparing(this::isConfirmed)
                .thenComparing(name -> unambiguous.contains(name.submission()))
                .thenComparing(name -> name.upload().length() >= NUMBER_DIGITS_MIN)
                .thenComparing(name -> usesOfUploadId.get(name.upload()) == 1)
                .thenComparing(name -> name.id().orElse("").length() >= NUMBER_DIGITS_MIN)
                .thenComparing(this::hasIdOfRoster);
        Map<String, DownloadName> best = new TreeMap<>();
        parses.forEach((entry, all) -> all.stream().max(likelihood).ifPresent(name -> best.put(entry, name)));
        return best;
    }

    /** @param plainEntries how many entries cannot be Canvas's */
    private boolean isCanvas(Map<String, DownloadName> parses, int plainEntries) {
        boolean namesLookLikeCanvas = looksLikeCanvas(parses.values(), plainEntries);
        long confirmed = 0;
        long refuted = 0;
        for (Map.Entry<String, DownloadName> parse : parses.entrySet()) {
            if (isConfirmed(parse.getValue()) || namesLookLikeCanvas && hasIdOfRoster(parse.getValue())) {
                confirmed++;
            } else if (fitsAsTypedName(parse.getKey())) {
                refuted++;
            }
        }
        // A tie goes to Canvas: read as a plain name, the part that a learner chose could name a classmate.
        return 2 * refuted <= parses.size() && (namesLookLikeCanvas || confirmed >= Math.max(1, refuted));
    }

    /** Whether the parse is anonymous, or its name belongs to a learner or team on the roster. */
    private boolean isConfirmed(DownloadName name) {
        return name.id().isEmpty()
                || owners(name).anyMatch(learner -> learner.answersTo(name.learner()))
                || roster.filter(
                                known -> !known.withDownloadName(name.learner()).isEmpty()
                                        || !known.teams().named(name.learner()).isEmpty())
                        .isPresent();
    }

    private boolean hasIdOfRoster(DownloadName name) {
        return owners(name).findAny().isPresent();
    }

    /** The learners who have that number in Canvas's own roster. */
    private Stream<Learner> owners(DownloadName name) {
        String id = name.id().orElse("");
        return roster.filter(known -> known.is(CanvasExport.class::isInstance)).stream()
                .flatMap(known -> known.withId(id).stream())
                .filter(learner -> learner.id().equals(id));
    }

    private boolean fitsAsTypedName(String entry) {
        return roster.filter(known ->
                        new TypedNameMatcher(known).findConfirmed(entry).isSure())
                .isPresent();
    }

    /** Whether at least half of the names are plausible. A learner with most of the files may have only one work. */
    private static boolean looksLikeCanvas(Collection<DownloadName> all, int plainEntries) {
        long learners = all.stream().map(DownloadName::submission).distinct().count();
        if (learners == all.size() && plainEntries > all.size()) {
            return false;
        }
        Map<Optional<String>, Set<String>> namesOfId = all.stream()
                .collect(Collectors.groupingBy(
                        DownloadName::id, Collectors.mapping(DownloadName::learner, Collectors.toSet())));
        long plausible = all.stream().collect(Collectors.groupingBy(DownloadName::learner)).values().stream()
                .filter(own -> countWorks(own) < (2 * own.size() > all.size() ? 2 : IMPLAUSIBLE_WORKS_MIN))
                .flatMap(List::stream)
                .filter(name -> name.upload().length() >= NUMBER_DIGITS_MIN)
                .filter(name -> name.id().isEmpty() || namesOfId.get(name.id()).size() == 1)
                .count();
        return 2 * plausible >= all.size();
    }

    /** How many separate pieces of work these files are. The sources and copies of one solution count once. */
    private static long countWorks(List<DownloadName> uploads) {
        List<DownloadName> code = uploads.stream()
                .filter(name -> !DOCUMENT.matcher(fileOf(name)).matches())
                .toList();
        // Canvas gives a learner's second upload of a file another name.
        if (code.stream().map(name -> name.id() + fileOf(name)).distinct().count() < code.size()) {
            return code.size();
        }
        Set<String> stems = code.stream().map(name -> stemOf(fileOf(name))).collect(Collectors.toSet());
        boolean hasLabClass = Labs.all().stream()
                .anyMatch(lab -> stems.contains(stemOf(lab.exercise().file())));
        return hasLabClass && code.stream().allMatch(name -> fileOf(name).endsWith(".java")) ? 1 : stems.size();
    }

    private static String fileOf(DownloadName name) {
        return name.file().orElseThrow();
    }

    private static String stemOf(String file) {
        return COPY_AND_ENDING.matcher(file).replaceFirst("");
    }
}
