/** Finds the sources of a subject in folders, archives and uploads. {@link Subjects} also compiles and loads them. */
package gossipkit.grading.core.search;
