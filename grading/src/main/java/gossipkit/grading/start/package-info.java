/** What {@code java -jar} starts, in a checkout and in the package. */
package gossipkit.grading.start;
