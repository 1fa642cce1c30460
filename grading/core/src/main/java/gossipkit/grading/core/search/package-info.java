/** Finds the sources of a subject in folders, archives and uploads. {@code Subjects} leads on to a loaded one. */
package gossipkit.grading.core.search;
