/** An instructor's course folder: what may be in it, and how it gets onto the class path. */
package gossipkit.grading.core.course;
