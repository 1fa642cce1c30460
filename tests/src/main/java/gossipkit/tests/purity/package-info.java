/**
 * What an implementation may use: the vocabulary, and the parts of the JDK that only compute. No threads, sockets,
 * files, reflection, wall clock, or randomness of its own. Learners read the same in {@code exercise/docs/ALLOWED.md}.
 */
package gossipkit.tests.purity;
