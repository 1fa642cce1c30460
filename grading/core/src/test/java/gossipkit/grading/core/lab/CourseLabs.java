package gossipkit.grading.core.lab;

/** Labs as a course sets them, for the tests of other modules. */
public final class CourseLabs {
    private CourseLabs() {}

    /** @param keys the settings of that lab, in one line */
    public static Lab of(String lab, String keys) {
        String settings = "labs: {" + lab + ": {" + keys + "}}";
        Lab defaults = Labs.defaults(lab);
        Lab withRules = defaults.withAddedRules(AddedRules.read("course.yaml", settings, defaults));
        return CourseSettings.read("course.yaml", settings, Labs.namesOfKit(), _ -> withRules)
                .applyTo(withRules);
    }
}
