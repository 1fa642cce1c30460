/**
 * Writes a grade as a page, and holds the layout that all pages share.
 *
 * <p>The templates in {@code src/main/jte} escape whatever they are given. A page is one file, and asks nothing of any
 * network.
 */
package gossipkit.grading.report.html;
