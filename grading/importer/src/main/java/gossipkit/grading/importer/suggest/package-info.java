/**
 * Suggests tests for an imported lab by differential testing. It varies the calls of the lab's tests, and keeps a few
 * on which mutants or submissions differ from the reference. Start reading at {@link TestSuggester}.
 */
package gossipkit.grading.importer.suggest;
