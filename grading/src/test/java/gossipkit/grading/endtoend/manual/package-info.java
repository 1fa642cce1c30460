/** Holds the pages of the manual against what the kit does. */
package gossipkit.grading.endtoend.manual;
