/**
 * Suggests tests for an imported lab by differential testing: it varies the calls of the lab's tests, and keeps few on which
 * mutants or submissions differ from the reference. {@code Suggester} has the whole pipeline.
 */
package gossipkit.grading.importer.suggest;
