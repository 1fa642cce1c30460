package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Resource;

/** Styles and scripts, in files of their own among the resources of this package. */
public final class Asset {

    private Asset() {}

    /**
     * @param name of the file
     * @throws gossipkit.grading.core.base.GraderFault if it is not there: the kit is not built as it should be
     */
    public static String text(String name) {
        return Resource.text(Asset.class, name);
    }
}
