/**
 * Stand-ins for the parts of the JDK that differ from one JVM to the next, or that all members would share.
 *
 * <p>These are identity hash codes, the order of sets and maps, loggers, system properties and the standard streams.
 * The classes of a submission are rewritten to call the stand-ins, so a grade is the same on every machine, with or
 * without a sandbox.
 */
package gossipkit.grading.remote.host.jdk;
