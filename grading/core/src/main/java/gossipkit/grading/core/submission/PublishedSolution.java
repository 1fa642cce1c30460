package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The kit's own reference of a lab, which anybody can copy. It is wrong in a course that adds a rule to the lab. */
public record PublishedSolution(KitFolder kit, Lab lab) {

    public SubjectSources sources() {
        return new SubjectSources(
                KnownMutant.PREFIX + id(),
                lab,
                filesIn(kit.publishedSolution(lab).orElse(kit.solution(lab))));
    }

    /** Empty unless the course adds a rule, and has a reference with other code. It cites the first added rule. */
    Optional<KnownMutant> asMutant() {
        if (lab.addedRules().isEmpty() || hasCodeOfReference()) {
            return Optional.empty();
        }
        Rule rule = lab.addedRules().getFirst();
        Item task = CheckCatalogue.unverified(lab).of(rule).stream()
                .map(CheckInfo::item)
                .findFirst()
                .orElse(lab.items().getFirst());
        return Optional.of(new KnownMutant(
                lab,
                id(),
                "the published solution, without the rules of this course",
                rule.id(),
                KnownMutant.PUBLISHED,
                task.id(),
                "A solution of the published lab solves this one too.",
                "This course adds the rule " + rule.id() + ": " + rule.sentence()));
    }

    private String id() {
        return KnownMutant.PUBLISHED + "-" + lab;
    }

    private boolean hasCodeOfReference() {
        return sources().codeHash().equals(new SubjectSources("", lab, filesIn(kit.solution(lab))).codeHash());
    }

    private static SortedMap<String, String> filesIn(Path folder) {
        SortedMap<String, String> files = new TreeMap<>();
        CourseFolder.files(folder)
                .forEach(file -> files.put(
                        file.getFileName().toString(), TextFile.read(file).replace("\r\n", "\n")));
        return files;
    }
}
