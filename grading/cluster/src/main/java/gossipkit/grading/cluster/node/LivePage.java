package gossipkit.grading.cluster.node;

import gossipkit.grading.report.html.Asset;
import gossipkit.grading.report.html.Page;

/**
 * The page that shows the cluster as one member sees it. It asks the server for everything else.
 *
 * @param name of that member
 */
public record LivePage(String name) {

    /** What the layout needs to know. */
    public Page page() {
        return Page.of(name)
                .withStyle(Asset.text("node.css"))
                .withScript(Asset.text("node.js"))
                .fromServer();
    }
}
