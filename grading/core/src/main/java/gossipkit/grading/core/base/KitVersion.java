package gossipkit.grading.core.base;

/** Which version of the kit this is. */
public final class KitVersion {

    /** The author and committer of the kit's commits in a handout, in every release. */
    public static final String COMMIT_MAIL = "gossip-kit@example.invalid";

    private static final String RESOURCE = "/gossipkit/grading/kit.properties";

    private KitVersion() {}

    /**
     * The version that the build wrote down.
     *
     * @throws GraderFault if it cannot be read: the kit is not built as it should be
     */
    public static String text() {
        return property("version");
    }

    /** The version of the JUnit with which the kit runs all tests. */
    public static String ofJunit() {
        return property("junit");
    }

    private static String property(String key) {
        return Resource.properties(Resource.text(KitVersion.class, RESOURCE)).getProperty(key);
    }
}
