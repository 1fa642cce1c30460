package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.Secrets;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each {@code grading/kit} command on each page of a handout works there. */
@Tag("weekly")
class HandoutCommandsTest {

    private static final String CHECK = "hear.news-is-delivered-once";
    private static final String CHECK_OF_FLAGSHIP = "bootstrap.is-born-knowing-only-itself";
    private static final String OTHER_SUBJECT = "old-try";
    private static final Map<String, String> PLACEHOLDERS = Map.of(
            "LAB", "rumour",
            "ITEM", "hear",
            "TASK", "hear",
            "CHECK", CHECK,
            "TOKEN", new Token(CHECK, 1, "[]").toString(),
            "DIR", "out",
            "FILE", "out.html",
            "N", "2");

    private static final List<String> NEED_A_SOLUTION = List.of("simulate", "experiment", "grade-tests");

    private final List<String> problems = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void everyCommandOnEveryPageWorks() throws IOException {
        KitFolder handout = new KitFolder(folder.resolve("handout"));
        new Handout(Checkout.KIT.root(), Labs.all(), new Secrets(new TreeSet<>(), new TreeSet<>())::search)
                .write(handout.root());
        Map<List<String>, Path> commands = commandsIn(handout.root());
        assertThat(commands).hasSizeGreaterThan(50);

        Process runner = start(handout.root());
        try (PrintWriter input = new PrintWriter(runner.outputWriter(StandardCharsets.UTF_8), true);
                BufferedReader output = runner.inputReader(StandardCharsets.UTF_8)) {
            // Grading a starter is quick, and leaves failures to replay. Experiments need a finished class.
            run(commands, false, input, output);
            for (Lab lab : Labs.all()) {
                writeSolution(lab, handout.exercise(lab));
            }
            writeSolution(Labs.flagship(), Files.createDirectory(handout.root().resolve(OTHER_SUBJECT)));
            copyExampleTest(handout, Labs.of(PLACEHOLDERS.get("LAB")));
            run(commands, true, input, output);
        } finally {
            runner.destroyForcibly();
        }
        assertThat(problems).isEmpty();
    }

    private void run(Map<List<String>, Path> commands, boolean solved, PrintWriter input, BufferedReader output)
            throws IOException {
        for (Map.Entry<List<String>, Path> command : commands.entrySet()) {
            if (NEED_A_SOLUTION.contains(command.getKey().get(0)) == solved) {
                input.println(String.join("\t", command.getKey()));
                String answer = output.readLine();
                if (answer == null || !answer.matches(solved ? "0 .*" : "[01] .*")) {
                    problems.add(command.getValue() + ": " + String.join(" ", command.getKey()) + " -> " + answer);
                }
            }
        }
    }

    /** Each command with the first page that has it. */
    private static Map<List<String>, Path> commandsIn(Path root) throws IOException {
        Map<List<String>, Path> commands = new LinkedHashMap<>();
        for (Path page : Pages.of(root)) {
            Pages.commands(page).forEach(words -> commands.putIfAbsent(typed(words), root.relativize(page)));
        }
        // It needs the results of PIT, which only Maven can run.
        commands.remove(List.of("survivors"));
        return commands;
    }

    /** As a shell passes it on, with examples for the placeholders, and with one seed where many only cost time. */
    private static List<String> typed(List<String> words) {
        List<String> typed = new ArrayList<>(words.stream()
                .map(word -> PLACEHOLDERS.getOrDefault(word, word.replaceAll("^(['\"])(.*)\\1$", "$2")))
                .toList());
        if (typed.containsAll(List.of(CHECK, "exercise"))) {
            typed.set(typed.indexOf(CHECK), CHECK_OF_FLAGSHIP);
        }
        if (typed.contains("--seeds")) {
            typed.set(typed.indexOf("--seeds") + 1, "1");
        } else if (Stream.of("--compare", "--claims", OTHER_SUBJECT).anyMatch(typed::contains)) {
            typed.addAll(List.of("--seeds", "1"));
        }
        return typed;
    }

    private static Process start(Path root) throws IOException {
        List<String> command = ThisJava.command();
        command.addAll(List.of(
                "-cp",
                root.resolve("grading/jars/kit.jar") + File.pathSeparator + CodeSources.of(CommandRunner.class),
                CommandRunner.class.getName()));
        return new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void writeSolution(Lab lab, Path target) throws IOException {
        try (Stream<Path> files = Files.list(Checkout.KIT.solution(lab))) {
            for (Path file : files.toList()) {
                Files.writeString(
                        target.resolve(file.getFileName()),
                        Files.readString(file).replace("gossipkit.solution.", "gossipkit.exercise."));
            }
        }
    }

    /** The last Java of a lab's instructions is the test that learners begin with. */
    private static void copyExampleTest(KitFolder handout, Lab lab) throws IOException {
        String page = Files.readString(handout.instructions(lab).resolve("README.md"));
        String test = page.substring(page.lastIndexOf("```java")).split("```(java)?")[1];
        Path tests = Files.createDirectories(handout.ownTests(lab));
        Files.writeString(tests.resolve(lab.exercise().className() + "Test.java"), test);
    }
}
