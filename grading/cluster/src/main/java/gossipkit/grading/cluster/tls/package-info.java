/** Mutual TLS for {@code node}: reads PEM files, shakes hands, and says why a handshake fails. */
package gossipkit.grading.cluster.tls;
