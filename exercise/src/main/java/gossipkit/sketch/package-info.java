/**
 * The types of the lab "sketch": hashes, Bloom filters, the registers of a HyperLogLog, and the interface that your
 * class implements. All values are immutable.
 */
package gossipkit.sketch;
