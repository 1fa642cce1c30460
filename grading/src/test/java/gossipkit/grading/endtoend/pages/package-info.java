/** Reads the pages in a real browser. */
package gossipkit.grading.endtoend.pages;
