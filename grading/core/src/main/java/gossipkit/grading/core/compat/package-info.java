/** Converts what earlier releases have stored in a course or a results folder. */
package gossipkit.grading.core.compat;
