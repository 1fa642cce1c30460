package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.MutantModule.Opened;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import gossipkit.grading.mutation.KillsRefresh;
import gossipkit.grading.mutation.KillsTable;
import gossipkit.grading.mutation.MutantRun;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** {@code kit mutants --new} and {@code --refresh}: what they say to whoever writes mutants. */
final class MutantDesk {

    private static final String WRITTEN = """
            %2$s is written, and %3$s is gone.
              %4$s --only %1$s   tests it: does the declared task kill it?
            %6$s  %5$s   opens it again
            """;
    private static final String OPENED = """
            %1$s holds a copy of the reference.
              1. Put one mistake into the .java files there.
              2. Fill in %1$s/header.txt: title, the mistake in a few words; rule, the number of
                 the rule that it breaks; declared, the task that must catch it; belief, what its author
                 believed; wrong, why that is wrong.
                 Tasks: %2$s.
              3. %3$s   writes its diff
            """;

    private final PrintWriter out;
    private final KitFolder kit;
    private final Lab lab;

    /** @param lab whose mutants */
    MutantDesk(PrintWriter out, KitFolder kit, Lab lab) {
        this.lab = lab;
        this.out = out;
        this.kit = kit;
    }

    /** Opens that mutant, or writes its diff. */
    ExitStatus openOrWrite(String id) {
        requireOwn(id);
        Opened done = new KnownMutants(kit).module().openOrWrite(kit, lab, id);
        String draft = shown(kit.mutantDrafts().resolve(id));
        if (done.open()) {
            String items = lab.items().stream().map(Item::id).collect(Collectors.joining(", "));
            out.print(OPENED.formatted(draft, items, toOpen(id)));
            if (lab.rules().isEmpty()) {
                out.println("  This lab has no rules, so write \"rule: -\".");
            }
            done.misfits().forEach(hunk -> out.println("  Not in the copy: " + hunk + ". Make its change by hand."));
        } else {
            String mutants = KitCommand.of("mutants");
            String toTable = ActiveCourse.folder().isPresent()
                    ? ""
                    : "  " + mutants + " --refresh   adds it to mutants/kills.txt\n";
            out.print(WRITTEN.formatted(
                    id, shown(kit.diffs(lab).resolve(id + ".diff")), draft, mutants, toOpen(id), toTable));
        }
        out.flush();
        return ExitStatus.OK;
    }

    /** A course cannot change a mutant of the kit, nor have two with one id. */
    private void requireOwn(String id) {
        if (ActiveCourse.folder().isPresent()
                && new KnownMutants(kit)
                        .list().stream()
                                .anyMatch(other -> other.id().equals(id)
                                        && !kit.diff(other).startsWith(kit.diffs(lab)))) {
            throw new UsageError("the kit or another lab has a mutant " + id + " already: choose another id");
        }
    }

    private String toOpen(String id) {
        return lab.equals(Labs.flagship())
                ? KitCommand.of("mutants", "--new", id)
                : KitCommand.of("mutants", "--lab", lab, "--new", id);
    }

    private String shown(Path file) {
        return file.startsWith(kit.root())
                ? kit.root().relativize(file).toString().replace('\\', '/')
                : file.toString();
    }

    /**
     * Lays the diffs onto the reference of today, and looks after the table of kills.
     *
     * @param mutants the catalogue, with those of all labs
     * @param run finds out what kills a new one
     */
    ExitStatus refresh(List<KnownMutant> mutants, MutantRun run, ProgressLine progress) {
        Refreshed diffs = new KnownMutants(kit).module().refresh(kit, lab);
        diffs.rewritten().forEach(id -> out.println("updated  " + id));
        diffs.stuck()
                .forEach((id, why) -> out.println("no longer fits  " + id + ": " + why
                        + (Refreshed.isMutant(id) ? "; " + toOpen(id) + " opens it without this hunk" : "")));
        out.println("diffs: " + diffs.same().size() + " unchanged, "
                + diffs.rewritten().size() + " updated, " + diffs.stuck().size() + " no longer fit");
        boolean ready = diffs.rewritten().isEmpty() && diffs.stuck().isEmpty();
        // The table of kills is the kit's own.
        boolean kept = ActiveCourse.folder().isPresent()
                || (ready ? refreshKills(mutants, run, progress) : tellLater(mutants, diffs));
        out.flush();
        return kept && diffs.stuck().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    /** The catalogue that is running is that of before: a new mutant cannot be run now. */
    private boolean tellLater(List<KnownMutant> mutants, Refreshed diffs) {
        String remedy = diffs.stuck().isEmpty() ? "run this again to add it" : "once all diffs fit, run this again";
        KillsRefresh.without(KillsTable.read(kit.kills()), mutants)
                .forEach(mutant -> out.println("mutants/kills.txt has no line for " + mutant.id() + " yet: " + remedy));
        return true;
    }

    private boolean refreshKills(List<KnownMutant> mutants, MutantRun run, ProgressLine progress) {
        KillsRefresh.Result kills = KillsRefresh.run(kit.kills(), mutants, run, progress);
        kills.changes().forEach(line -> out.println("mutants/kills.txt: " + line));
        kills.refused().forEach(mutant -> out.println("mutants/kills.txt: no line for " + mutant));
        return kills.refused().isEmpty();
    }
}
