package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.importer.building.BuildResult.Broken;
import gossipkit.grading.importer.building.BuildResult.NotRun;
import gossipkit.grading.importer.building.BuildResult.Passed;
import gossipkit.grading.importer.building.BuildResult.TestsFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs a handout's own build with the reference put in, and decides whether its result stops the import. */
public final class BuildTrial {

    private static final int FAILURES_SHOWN = 3;
    private static final int FAILURE_CHARS_MAX = 400;

    /** The first Gradle that runs on Java 25 is 9.1. */
    private static final Pattern OLD_GRADLE =
            Pattern.compile("(?m)^distributionUrl.*gradle-(([1-8]|9\\.0)\\.[\\d.]+)-");

    private record Cure(String symptom, String advice) {}

    /** Failures that come from the JDK, whichever test or plugin meets them. */
    private static final List<Cure> CURES = List.of(
            new Cure(
                    "not supported by the current version of Byte Buddy|Mockito cannot mock this class.*class file",
                    "Your Mockito, or its Byte Buddy, is too old for %s: raise it to its latest release."),
            new Cure(
                    "Unsupported class file major version|\\A\\d+(\\.\\d+)*\\z",
                    "The build tool, or a plugin such as JaCoCo, is too old for %s: raise it to its latest release."),
            new Cure(
                    "(Source|Target) option \\d+ is no longer supported|release version [1-7] not supported",
                    "%s cannot compile for so old a release: raise the release in the build file."));

    /**
     * @param passed what has passed, as the end of a sentence; empty if the build has not
     * @param warnings what the teacher should know although the import goes on
     */
    public record Verdict(Optional<String> passed, List<String> warnings) {}

    private final BuildTool tool;
    private final SortedMap<String, byte[]> files;
    private final SearchPath programs;
    private final List<String> warnings = new ArrayList<>();
    private String command;

    /** @param files the handout's project with the reference put in */
    public BuildTrial(BuildTool tool, SortedMap<String, byte[]> files, SearchPath programs) {
        this.tool = tool;
        this.files = files;
        this.programs = programs;
        command = tool.testCommand(files.keySet());
    }

    /**
     * @param mustPass the test classes that the reference has passed whole in the grader. Others may fail on purpose,
     *     as a starter's unfinished test does
     * @param hints what else may explain a failure
     * @throws UsageError if the build fails for learners too
     */
    public Verdict run(Set<String> mustPass, List<String> hints) throws IOException {
        switch (result()) {
            case Passed(int tests)
            when tests == 0 && !mustPass.isEmpty() ->
                warnings.add(command + " runs none of the tests. Check where your build looks for them, and that it"
                        + " knows your JUnit");
            case Passed(int tests) -> {
                return new Verdict(
                        Optional.of(command + " passes (" + tests + (tests == 1 ? " test)" : " tests)")), warnings);
            }
            case NotRun(String why) -> warnings.add(command + " was not tried to its end, since " + why);
            case Broken(String cause) -> throw refusal(cause, cureFor(cause), hints);
            case TestsFailed(List<TestReports.Failure> failures) -> judge(failures, mustPass, hints);
        }
        return new Verdict(Optional.empty(), warnings);
    }

    private BuildResult result() throws IOException {
        try (TemporaryFolder work = TemporaryFolder.create("build")) {
            Path folder = work.path().toRealPath().resolve("handout");
            CodeSources.write(files, folder);
            BuildRunner runner = new BuildRunner(tool, folder);
            Optional<Path> installed = programs.find(tool.program());
            if (!tool.hasWrapperIn(files.keySet())) {
                return installed.map(runner::test).orElseGet(() -> new NotRun(tool + " is not installed"));
            }
            runner.wrapper().toFile().setExecutable(true);
            Optional<String> problem = runner.problemOfWrapper();
            return problem.isEmpty() ? runner.test(runner.wrapper()) : withoutWrapper(problem.get(), installed, runner);
        }
    }

    /** An installed tool may have another version than the wrapper's, so only a failed test counts against a project. */
    private BuildResult withoutWrapper(String problem, Optional<Path> installed, BuildRunner runner) {
        warnOfOldGradle();
        String why = "the wrapper does not start on this machine:\n" + problem;
        if (installed.isEmpty()) {
            return new NotRun(why);
        }
        warnings.add(command + " was not tried, since " + why);
        command = tool.program() + " test";
        BuildResult result = runner.test(installed.get());
        return result instanceof Broken(String cause)
                ? new NotRun("the installed " + tool + ", which may not be the wrapper's version, fails:\n" + cause)
                : result;
    }

    private void warnOfOldGradle() {
        if (tool == BuildTool.GRADLE) {
            OLD_GRADLE
                    .matcher(TextFile.decode(files.get(tool.wrapperFiles().getFirst())))
                    .results()
                    .forEach(old -> warnings.add("the wrapper asks for Gradle " + old.group(1)
                            + ", but Java 25 needs 9.1 or newer. Run gradle wrapper --gradle-version latest"));
        }
    }

    private void judge(List<TestReports.Failure> failures, Set<String> mustPass, List<String> hints) {
        List<TestReports.Failure> unexpected = failures.stream()
                .filter(failure -> mustPass.contains(failure.type())
                        || cureFor(failure.trace()).isPresent())
                .toList();
        if (!unexpected.isEmpty()) {
            throw refusal(
                    summaryOf(unexpected),
                    unexpected.stream()
                            .flatMap(failure -> cureFor(failure.trace()).stream())
                            .findFirst(),
                    hints);
        }
        warnings.add(command + " fails with the reference put in, in classes of the starter or with tests that do not"
                + " count:\n" + summaryOf(failures));
    }

    private static String summaryOf(List<TestReports.Failure> failures) {
        return failures.stream()
                        .limit(FAILURES_SHOWN)
                        .map(failure -> Harmless.line(failure.summary(), FAILURE_CHARS_MAX))
                        .collect(Collectors.joining("\n"))
                + (failures.size() > FAILURES_SHOWN ? "\nand " + (failures.size() - FAILURES_SHOWN) + " more" : "");
    }

    private static Optional<String> cureFor(String cause) {
        return CURES.stream()
                .filter(cure -> Pattern.compile(cure.symptom(), Pattern.DOTALL)
                        .matcher(cause)
                        .find())
                .map(cure -> cure.advice().formatted("Java " + Runtime.version().feature()))
                .findFirst();
    }

    private UsageError refusal(String cause, Optional<String> cure, List<String> hints) {
        List<String> advice = new ArrayList<>(hints);
        advice.add(cure.orElse("Correct the build, or the code that it refuses."));
        advice.add("To give learners a generated pom.xml in place of your build, add"
                + tool.scriptsAmong(files.keySet()).stream()
                        .filter(script -> tool == BuildTool.GRADLE || script.equals("pom.xml"))
                        .map(" --exclude "::concat)
                        .collect(Collectors.joining()));
        return new UsageError("learners could not run the tests: " + command
                + " fails in the handout, even with the reference put in\n" + cause.indent(2)
                + String.join("\n", advice));
    }
}
