/** {@code lab import}: makes a lab of an interface, a reference and ordinary tests. */
package gossipkit.grading.instructor.importing;
