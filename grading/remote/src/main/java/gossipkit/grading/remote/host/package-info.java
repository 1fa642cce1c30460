/**
 * The process that holds one submission and makes the calls that it is told to make.
 *
 * <p>It has the vocabulary and these classes, and nothing else of the kit: so nothing here may use anything but the
 * JDK, ASM and the vocabulary.
 */
package gossipkit.grading.remote.host;
