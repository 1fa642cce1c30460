/**
 * The reference implementation of the lab "sketch", to be read after the deadline. {@code Bloom} is a Bloom filter
 * (Bloom, 1970) whose positions come from two hashes (Kirsch and Mitzenmacher, 2006). {@code Ranks} is a HyperLogLog
 * (Flajolet, Fusy, Gandouet and Meunier, 2007). {@link gossipkit.solution.sketch.SetSketch} keeps one of each, and makes
 * further filters for digests.
 */
package gossipkit.solution.sketch;
