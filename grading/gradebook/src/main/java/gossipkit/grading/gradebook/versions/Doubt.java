package gossipkit.grading.gradebook.versions;

/** A missing fact about a version of a clone. If that version would give the best mark, the learner gets no mark. */
public record Doubt(String reason, String remedy) {}
