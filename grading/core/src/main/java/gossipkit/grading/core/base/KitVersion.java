package gossipkit.grading.core.base;

/** Which version of the kit this is. */
public final class KitVersion {

    private static final String RESOURCE = "/gossipkit/grading/kit.properties";

    private KitVersion() {}

    /**
     * The version that the build wrote down.
     *
     * @throws GraderFault if it cannot be read: the kit is not built as it should be
     */
    public static String text() {
        return Resource.properties(Resource.text(KitVersion.class, RESOURCE)).getProperty("version");
    }
}
