package gossipkit.grading.importer.building;

import java.util.List;

/** How a run of a project's tests with its own build has ended. */
sealed interface BuildResult {

    record Passed(int tests) implements BuildResult {}

    record TestsFailed(List<TestReports.Failure> failures) implements BuildResult {}

    /** The build failed, but no test did. {@code cause} is in the tool's own words. */
    record Broken(String cause) implements BuildResult {}

    /** This machine could not run the build, which says nothing about the project. */
    record NotRun(String why) implements BuildResult {}
}
