/** A subject at each stage: sources, class files and loaded objects. Also finds the kit's references and mutants. */
package gossipkit.grading.core.submission;
