/** A subject at each stage: its sources, its class files and its objects. Also where the kit keeps its own subjects. */
package gossipkit.grading.core.submission;
