package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.Samples;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A right class with one known mistake in it.
 *
 * @param mutant which mistake
 * @param source the text of the lab's class
 */
public record Bug(KnownMutant mutant, String source) {

    /**
     * All that a kit has for a lab, except in dropped tasks, whose checks do not run. Without a file of bugs, they
     * are the mutants of the reference.
     *
     * @throws UsageError if one names no mutant, or does not fit the variant
     */
    public static List<Bug> all(KitFolder kit, Lab lab) {
        return Files.exists(kit.bugs(lab)) ? inVariant(kit, lab) : inReference(kit, lab);
    }

    /** @throws UsageError if the class that the bugs are planted in breaks a rule that the course adds */
    public static void requireCorrectCode(KitFolder kit, Lab lab) {
        if (Files.exists(kit.bugs(lab))
                && !lab.addedRules().isEmpty()
                && !Samples.namesOfVariants(lab, kit)
                        .contains(fileOf(kit, lab).get("variant").text())) {
            throw new UsageError("the hunt of " + lab + " has no code in this course: its bugs are planted in "
                    + original(kit, lab) + ", which breaks a rule under addedRules. Hunt in another lab, or with a"
                    + " course that does not add these rules");
        }
    }

    /** The name of the right class that the bugs of a lab are planted in. */
    static String original(KitFolder kit, Lab lab) {
        return Files.exists(kit.bugs(lab))
                ? "the variant " + fileOf(kit, lab).get("variant").text()
                : Implementations.REFERENCE;
    }

    private static CardNode fileOf(KitFolder kit, Lab lab) {
        return CardNode.read(kit.bugs(lab).toString(), TextFile.read(kit.bugs(lab)));
    }

    private static List<Bug> inReference(KitFolder kit, Lab lab) {
        KnownMutants mutants = new KnownMutants(kit);
        List<Bug> bugs = new ArrayList<>();
        for (KnownMutant mutant : KnownMutants.ofGradedTasks(lab, mutants.list())) {
            SubjectSources sources = Ungradable.orFault(() -> mutants.sources(mutant));
            bugs.add(new Bug(mutant, SourceFileJoiner.of(sources.base())));
        }
        return bugs;
    }

    private static List<Bug> inVariant(KitFolder kit, Lab lab) {
        CardNode file = fileOf(kit, lab);
        String variant = TextFile.read(kit.variants(lab)
                        .resolve(file.get("variant").text())
                        .resolve(lab.exercise().file()))
                .replace("\r\n", "\n")
                .replaceFirst(
                        "A right implementation .*",
                        "This class has one bug. These choices are unusual, but the rules allow them:");
        KnownMutants mutants = new KnownMutants(kit);
        List<Bug> bugs = new ArrayList<>();
        file.get("bugs").entries().forEach((id, bug) -> {
            if (mutants.isMisfit(lab, id)) {
                return;
            }
            KnownMutant mutant = mutants.known(id);
            if (!mutant.lab().equals(lab)) {
                throw bug.wrong("is a mutant of the lab " + mutant.lab());
            }
            if (!lab.terms().drops(mutant.declared())) {
                bugs.add(new Bug(mutant, planted(bug, variant)));
            }
        });
        return bugs;
    }

    private static String planted(CardNode bug, String variant) {
        String right = bug.get("right").text();
        if (!variant.contains(right) || variant.indexOf(right) != variant.lastIndexOf(right)) {
            throw bug.wrong("must name a text that occurs exactly once in the variant");
        }
        return variant.replace(right, bug.get("wrong").text());
    }

    /** The class as a learner would hand it in for that lab without a change. */
    public SubjectSources asSubmission(Lab lab) {
        return new SubjectSources(
                mutant.id(), lab, new TreeMap<>(Map.of(lab.exercise().file(), source)));
    }

    /** The source with its private methods in another order, so that a diff of two learners' files shows no bug. */
    public String rearranged(long seed) {
        List<String> lines = new ArrayList<>(source.lines().toList());
        List<String> methods = new ArrayList<>();
        for (MethodLines method : MethodLines.ofPrivateMethods(source)) {
            List<String> own = lines.subList(method.first() - 1, method.last());
            methods.add(String.join("\n", own));
            Collections.fill(own, "");
        }
        Collections.shuffle(methods, new Random(seed));
        lines.add(lines.lastIndexOf("}"), String.join("\n\n", methods));
        return String.join("\n", lines).replaceAll("\n{3,}", "\n\n") + "\n";
    }
}
