/** Mutual TLS for {@code node}: reads PEM files, runs handshakes, and says why a handshake fails. */
package gossipkit.grading.cluster.tls;
