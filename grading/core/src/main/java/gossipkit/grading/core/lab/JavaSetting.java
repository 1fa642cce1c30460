package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.JavaRelease;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the key {@code java} of {@code course.yaml} on its own, since the other keys need the compiled course. */
public final class JavaSetting {
    static final String KEY = "java";

    private final Optional<CardNode> root;

    public JavaSetting(String file, String text) {
        root = CardNode.readIfAny(file, text);
    }

    /** The Java release of the labs that set none of their own. */
    public JavaRelease ofCourse() {
        return find(KEY).map(JavaSetting::release).orElse(JavaRelease.DEFAULT);
    }

    /** The release of the lab with that name, which need not exist yet. */
    public JavaRelease of(String lab) {
        return find(CourseSettings.LABS, lab, KEY).map(JavaSetting::release).orElse(ofCourse());
    }

    private Optional<CardNode> find(String... path) {
        return root.flatMap(node -> node.below(path));
    }

    private static JavaRelease release(CardNode node) {
        return Stream.of(JavaRelease.values())
                .filter(release -> node.is(Integer.toString(release.number())))
                .findFirst()
                .orElseThrow(() -> node.wrongKey("must be 17, 21 or 25"));
    }
}
