package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.function.Predicate;

/** Recognises the code of the graded lab in a tree of files. */
public record LabCode(GradedCodeHasher hasher, Predicate<SubjectSources> isReference) {}
