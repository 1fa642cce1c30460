/** {@code lab import}: makes a lab of a reference solution and ordinary tests. */
package gossipkit.grading.importer;
