/** Lays out a failing run as a space-time diagram. */
package gossipkit.grading.core.diagram;
