package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.reading.FolderNames;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The folder of a hunt: what each learner was given, and which bug is in it. */
public final class Hunt {

    private static final String KEY = "bugs.csv";

    private final RecordedFolder files;
    private final Path folder;
    private final Lab lab;
    private final HuntTask task;
    private final SortedMap<String, Dealt> dealt = new TreeMap<>();

    private record Dealt(String folder, KnownMutant mutant) {}

    /**
     * Opens one, or begins a new one.
     *
     * @param named the lab of a new one; without it, the flagship. One that has begun knows its lab
     * @throws UsageError if its list of bugs is damaged, or it is about another lab than the named one
     */
    public Hunt(RecordedFolder files, Optional<Lab> named, KitFolder kit) {
        this.files = files;
        this.folder = files.path();
        KnownMutants mutants = new KnownMutants(kit);
        if (Files.exists(key())) {
            Table.cellsOf(key(), "learner", "folder", "bug")
                    .forEach(row -> dealt.put(row.get(0), new Dealt(row.get(1), mutants.known(row.get(2)))));
        }
        lab = dealt.values().stream()
                .map(one -> one.mutant().lab())
                .findFirst()
                .or(() -> named)
                .orElseGet(Labs::flagship);
        if (!named.orElse(lab).equals(lab)) {
            throw new UsageError("the hunt in " + folder + " is about the lab " + lab + ": name a new folder for "
                    + named.orElseThrow());
        }
        Bug.requireCorrectCode(kit, lab);
        task = HuntTask.of(kit, lab);
    }

    /** Whether a hunt has been dealt in that folder. */
    public static boolean isIn(Path folder) {
        return TextFile.begins(folder.resolve("private").resolve(KEY), "\\W*learner\\W+folder\\W+bug\\W");
    }

    /** What each learner is asked, and in which lab. */
    public HuntTask task() {
        return task;
    }

    /** The file that says who has which bug. */
    public Path key() {
        return folder.resolve("private").resolve(KEY);
    }

    /** Where each learner has a folder. */
    public Path learners() {
        return folder.resolve("learners");
    }

    /**
     * Gives a bug to each learner who has none yet. No bug is used twice before all are used once.
     *
     * @param isNoticed must hold for one of the bugs at least. It runs checks, so only a bug whose turn it is gets tried
     * @return how many got one
     * @throws UsageError if two learners cannot be told apart, or the folder cannot be written
     */
    public int deal(Roster roster, List<Bug> bugs, Predicate<Bug> isNoticed, long secret) {
        SortedSet<String> names = new TreeSet<>();
        for (Learner learner : roster.learners()) {
            if (!names.add(nameOf(learner))) {
                throw new UsageError(
                        "the roster has several learners called " + nameOf(learner) + ": add something to their names");
            }
        }
        names.removeAll(dealt.keySet());
        FolderNames folders =
                new FolderNames(dealt.values().stream().map(Dealt::folder).toList());
        Map<String, Integer> uses = new HashMap<>();
        dealt.values().forEach(one -> uses.merge(one.mutant.id(), 1, Integer::sum));
        for (String name : names) {
            Bug bug = bugs.stream()
                    .sorted(Comparator.comparing(
                                    (Bug one) -> uses.getOrDefault(one.mutant().id(), 0))
                            .thenComparing(
                                    one -> draw(secret, name, one.mutant().id())))
                    .filter(isNoticed)
                    .findFirst()
                    .orElseThrow();
            uses.merge(bug.mutant().id(), 1, Integer::sum);
            give(name, folders.add(name), bug, secret);
        }
        StringBuilder table = new StringBuilder(CsvLine.of("learner", "folder", "bug", "rule", "title"));
        dealt.forEach((name, one) ->
                table.append(CsvLine.of(name, one.folder, one.mutant.id(), one.mutant.rule(), one.mutant.title())));
        OutputFolder.closed(key().getParent());
        files.write("private/" + KEY, table.toString());
        return names.size();
    }

    private void give(String name, String own, Bug bug, long secret) {
        String place = "learners/" + own + "/";
        files.write(Map.of(
                place + lab.exercise().file(), bug.rearranged(draw(secret, name, "order")),
                place + HuntTask.TEST, task.test(),
                place + "HUNT.md", task.instructions()));
        dealt.put(name, new Dealt(own, bug.mutant()));
    }

    private static long draw(long secret, String name, String purpose) {
        return new Sha256()
                .addPart("hunt " + secret)
                .addPart(name)
                .addPart(purpose)
                .number();
    }

    /** Lets a submission be named after its author's folder, also if it has lost letters, as for "Zoë Weiß". */
    public void addFolderNames(Roster roster) {
        for (Learner learner : roster.learners()) {
            Optional.ofNullable(dealt.get(nameOf(learner)))
                    .filter(one -> !roster.withDownloadName(one.folder).equals(List.of(learner)))
                    .ifPresent(one -> roster.logins().add(one.folder, learner));
        }
    }

    /** What that learner was given, if anything. */
    public Optional<Bug> bugOf(Learner learner) {
        return Optional.ofNullable(dealt.get(nameOf(learner)))
                .map(one -> new Bug(
                        one.mutant,
                        TextFile.read(learners()
                                .resolve(one.folder)
                                .resolve(lab.exercise().file()))));
    }

    /**
     * The name in the list of bugs. It lacks the platform's number if the hunt began with a roster without one. A list
     * from an earlier release may have a learner under an id, if that release did not know the roster's column of
     * names, and has question marks for joiners.
     */
    private String nameOf(Learner learner) {
        String name = CsvLine.text(learner.toString());
        Stream<String> earlier = Stream.concat(
                Stream.of(name.replaceAll("[\u200c\u200d]", "?"), CsvLine.text(learner.name())),
                learner.ids().stream()
                        .flatMap(id -> Stream.of(id, learner.name() + "_" + id))
                        .map(CsvLine::text));
        return Stream.concat(Stream.of(name), earlier)
                .filter(dealt::containsKey)
                .findFirst()
                .orElse(name);
    }
}
