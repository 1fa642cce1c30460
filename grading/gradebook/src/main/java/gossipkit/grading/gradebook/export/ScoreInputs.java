package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Lab;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records what the scores of a batch depend on, such as the code and the seed, so a later run can say what changed. */
public final class ScoreInputs {

    public enum Input {
        CODE("the code"),
        TESTS("the learner's tests"),
        CHECKS("the checks"),
        MUTANTS("the mutants"),
        COURSE("the course's settings"),
        SEED("the seed"),
        ISOLATION("--isolation"),
        KIT("the kit's version"),
        /** Only for a course's checks and a learner's tests: the kit's own checks do not depend on it. */
        JUNIT("JUnit's version");

        final String words;

        Input(String words) {
            this.words = words;
        }
    }

    private final Map<Input, String> shared = new EnumMap<>(Input.class);
    private final Map<String, Map<Input, String>> bySubmission = new HashMap<>();

    /** Notes the inputs that all submissions share. Of a hidden seed, only the fingerprint is kept. */
    public void gradedBy(Lab lab, Seed seed, String isolation) {
        List<String> points = lab.items().stream()
                .map(item -> item.id() + " " + item.points())
                .toList();
        List<String> mistakes =
                lab.classicMistakes().stream().map(ClassicMistake::letter).toList();
        shared.put(
                Input.COURSE,
                List.of(points, mistakes, lab.terms().dropped(), lab.java().number())
                                .toString()
                        + lab.marking().suffix());
        shared.put(Input.CHECKS, Fingerprint.ofChecks(lab, /* withCourse= */ true));
        shared.put(Input.SEED, seed.toString());
        shared.put(Input.ISOLATION, isolation);
        shared.put(Input.KIT, KitVersion.text());
        if (ActiveCourse.sourceHash(lab.id(), true).isPresent()) {
            shared.put(Input.JUNIT, KitVersion.ofJunit());
        }
    }

    public void add(String submission, Input input, String hash) {
        bySubmission
                .computeIfAbsent(submission, first -> new EnumMap<>(Input.class))
                .put(input, hash);
    }

    Map<Input, String> of(String submission) {
        Map<Input, String> all = new TreeMap<>(shared);
        all.putAll(bySubmission.getOrDefault(submission, Map.of()));
        return all;
    }
}
