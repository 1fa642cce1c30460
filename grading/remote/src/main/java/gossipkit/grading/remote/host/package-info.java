/**
 * The process that holds one submission and makes the calls that it is told to make.
 *
 * <p>It has the vocabulary and these classes with {@code remote.wire}, and nothing else of the kit: so nothing here may
 * use anything but those, the JDK and ASM.
 */
package gossipkit.grading.remote.host;
