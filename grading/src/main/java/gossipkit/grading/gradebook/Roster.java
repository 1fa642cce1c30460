package gossipkit.grading.gradebook;

import gossipkit.grading.UsageError;
import gossipkit.grading.subject.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Who is in the class, and which name means whom.
 *
 * @param learners in the order of the file
 */
public record Roster(List<Learner> learners) {

    /** As {@link DownloadName#submission} writes it. */
    private static final Pattern WITH_ID = Pattern.compile("(.*)_(\\d+)");

    private static final Pattern ENDING = Pattern.compile("(?i)\\.(zip|java|tgz|tar|tar\\.gz|7z|rar)$");

    /** @throws UsageError if it names nobody */
    public static Roster of(Sheet sheet) {
        RosterFormat format = RosterFormat.of(sheet);
        List<Learner> learners = IntStream.range(1, sheet.rows().size())
                .boxed()
                .flatMap(row -> format.learner(sheet, row).stream())
                .toList();
        if (learners.isEmpty()) {
            throw new UsageError(
                    sheet.file() + " names no learners: its first line must name a column Name, ID or Email."
                            + " Download the files of Moodle and Canvas in English");
        }
        return new Roster(learners);
    }

    /** Where there is no roster, each submission stands for its author. */
    public static Roster of(List<Submission> submissions) {
        List<Learner> learners = new ArrayList<>();
        for (Submission submission : submissions) {
            String name = submission.name();
            learners.add(submission
                    .learnerId()
                    .map(id -> Learner.of(name.substring(0, name.lastIndexOf('_')), id, List.of(), learners.size()))
                    .orElseGet(() -> Learner.of(name, "", List.of(withoutEnding(name)), learners.size())));
        }
        return new Roster(learners);
    }

    /** All who may have handed that in. A number alone is believed only if the platform has written it. */
    List<Learner> authorsOf(Submission submission) {
        List<Learner> byId = learners.stream()
                .filter(learner -> submission.learnerId().equals(Optional.of(learner.id())))
                .toList();
        return byId.isEmpty() ? find(submission.name()) : byId;
    }

    /** All whom a name may mean: that of a submission, or a name, id or e-mail address that somebody has typed. */
    public List<Learner> find(String name) {
        String bare = withoutEnding(name);
        String key = Learner.key(bare);
        List<Predicate<Learner>> surestFirst = new ArrayList<>();
        surestFirst.add(learner -> learner.toString().equals(name));
        surestFirst.add(learner -> learner.keys().contains(key));
        Matcher download = WITH_ID.matcher(bare);
        if (download.matches()) {
            String own = Learner.key(download.group(1));
            // With another number it is another learner, whatever the name.
            surestFirst.add(learner -> learner.keys().contains(own)
                    && (learner.id().isEmpty() || learner.id().equals(download.group(2))));
        }
        return surestFirst.stream()
                .map(fits -> learners.stream().filter(fits).toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** @throws UsageError unless the first cell means exactly one learner */
    Learner namedIn(Sheet.Row row) {
        List<Learner> found = find(row.cell(0));
        if (found.size() != 1) {
            throw row.wrong(
                    0,
                    found.isEmpty()
                            ? "is nobody in this class: write a name, id or e-mail address of the roster"
                            : "fits " + found.size() + " learners: write an id or e-mail address");
        }
        return found.get(0);
    }

    private static String withoutEnding(String name) {
        return ENDING.matcher(name).replaceFirst("");
    }
}
