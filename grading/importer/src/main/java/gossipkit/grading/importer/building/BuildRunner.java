package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.importer.building.BuildResult.Broken;
import gossipkit.grading.importer.building.BuildResult.NotRun;
import gossipkit.grading.importer.building.BuildResult.Passed;
import gossipkit.grading.importer.building.BuildResult.TestsFailed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the tests of the project in {@code folder} with Maven or Gradle, on the JDK that learners need too. */
record BuildRunner(BuildTool tool, Path folder) {

    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);
    private static final int LINES_SHOWN = 8;
    private static final int LINE_CHARS_MAX = 400;

    private static final Pattern NO_DOWNLOAD = Pattern.compile("(?i)could not transfer|failed to transfer|offline mode"
            + "|could not (GET|HEAD) |could not resolve plugin artifact|UnknownHostException");
    private static final Pattern NO_TOOLCHAIN = Pattern.compile(
            "(?i)cannot find (a Java installation|matching toolchain)|no (matching|compatible) toolchains");

    /** What the tools print around the cause of a failure. */
    private static final Pattern MAVEN_HELP = Pattern.compile("(?s)-> \\[Help 1].*|To see the full stack trace.*");

    private static final Pattern GRADLE_FRAME = Pattern.compile("(?s).*?\\* What went wrong:|\\* Try:.*");

    /** Why the project's wrapper cannot start on this machine, as without a network; empty if it can. */
    Optional<String> problemOfWrapper() {
        try {
            Program.Result run = run(wrapper(), "--version");
            return run.succeeded()
                    ? Optional.empty()
                    : Optional.of(firstLines(run.output().lines().filter(line -> !line.matches("\\s+at .*"))));
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    Path wrapper() {
        return folder.resolve(File.separatorChar == '/' ? tool.wrapper() : tool.windowsWrapper());
    }

    /** @param program the wrapper, or an installed tool */
    BuildResult test(Path program) {
        try {
            Program.Result run = switch (tool) {
                case MAVEN -> run(program, "--batch-mode", "test");
                case GRADLE -> run(program, "--no-daemon", "--console=plain", "test");
            };
            TestReports reports = new TestReports(folder);
            if (!reports.failures().isEmpty()) {
                return new TestsFailed(reports.failures());
            }
            return run.succeeded() ? new Passed(reports.tests()) : failure(run.output());
        } catch (IOException e) {
            return new NotRun(e.getMessage());
        }
    }

    private BuildResult failure(String output) {
        String errors = switch (tool) {
            case MAVEN ->
                MAVEN_HELP
                        .matcher(output.lines()
                                .filter(line -> line.startsWith("[ERROR]"))
                                .map(line -> line.substring("[ERROR]".length()))
                                .collect(Collectors.joining("\n")))
                        .replaceFirst("");
            case GRADLE -> GRADLE_FRAME.matcher(output).replaceAll("");
        };
        String cause = firstLines((errors.isBlank() ? output : errors).lines());
        if (NO_TOOLCHAIN.matcher(errors).find()) {
            return new NotRun("it asks for a JDK that this machine lacks. Learners will need that JDK too:\n" + cause);
        } else if (NO_DOWNLOAD.matcher(errors).find()) {
            return new NotRun(tool + " could not download what it needs:\n" + cause);
        }
        return new Broken(cause);
    }

    private String firstLines(Stream<String> lines) {
        return lines.map(line -> line.replace(folder + File.separator, "").strip())
                .filter(line -> !line.isEmpty())
                .distinct()
                .limit(LINES_SHOWN)
                .map(line -> Harmless.line(line, LINE_CHARS_MAX))
                .collect(Collectors.joining("\n"));
    }

    /** @throws IOException also if the program does not end */
    private Program.Result run(Path program, String... arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of(program.toAbsolutePath().toString()), Stream.of(arguments))
                .toList();
        Program build = new Program(command).in(folder).mergingErrors();
        build.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Program.Result result = build.run(TIME_LIMIT)
                .orElseThrow(() -> new IOException("it did not end within " + TIME_LIMIT.toMinutes() + " minutes"));
        return new Program.Result(result.status(), result.output().replaceAll("\\e\\[[\\d;]*m", ""));
    }
}
