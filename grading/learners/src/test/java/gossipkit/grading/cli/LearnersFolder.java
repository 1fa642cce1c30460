package gossipkit.grading.cli;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Help;

/** A learner's repository with the starters of all labs, and the kit's commands in it. */
final class LearnersFolder {

    static final Lab RUMOUR = Labs.of("rumour");

    private final KitFolder kit;
    private Function<Lab, CheckCatalogue> checks = CheckCatalogue::of;

    LearnersFolder(Path root) throws IOException {
        kit = new KitFolder(root);
        for (Lab lab : Labs.all()) {
            Files.createDirectories(kit.exercise(lab));
            Files.copy(Checkout.KIT.exercise(lab).resolve(lab.exercise().file()), source(lab));
        }
        Files.createDirectories(root.resolve("grading"));
        new StarterChanges(kit).writeChecksums(Labs.all());
    }

    KitFolder kit() {
        return kit;
    }

    void gradeWith(CheckCatalogue own) {
        checks = lab -> own;
    }

    Path source(Lab lab) {
        return kit.exercise(lab).resolve(lab.exercise().file());
    }

    void edit(Lab lab, String regex, String replacement) throws IOException {
        Files.writeString(source(lab), Files.readString(source(lab)).replaceAll(regex, replacement));
    }

    /** Replaces each stub of rumour with an empty answer: the class breaks rules, and throws nothing. */
    void answerNothing() throws IOException {
        edit(RUMOUR, "throw new \\w+\\(\"TODO \\d: (held|hot)\"\\)", "return Set.of()");
        edit(RUMOUR, "throw new \\w+\\(\"TODO .*\"\\)", "return List.of()");
    }

    KitRun run(String command) {
        return run(command, new StringWriter());
    }

    KitRun run(String command, Writer out) {
        return run(command, out, Help.defaultColorScheme(Help.Ansi.AUTO));
    }

    KitRun runOnTerminal(String command) {
        KitRun run = run(command, new StringWriter(), Help.defaultColorScheme(Help.Ansi.ON));
        String colours = "\u001b\\[\\d+m";
        return new KitRun(
                run.status(), run.out().replaceAll(colours, ""), run.err().replaceAll(colours, ""));
    }

    private KitRun run(String command, Writer out, Help.ColorScheme colours) {
        StringWriter err = new StringWriter();
        Subjects subjects = new Subjects(kit);
        Equipment equipment = new Equipment(
                subjects, subjects, IsolatedSubjects::start, checks, SuiteSettings.explaining(), List::of);
        int status = Kit.commandLine(equipment)
                .setColorScheme(colours)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(command.split(" "));
        return new KitRun(status, out.toString(), err.toString());
    }
}
