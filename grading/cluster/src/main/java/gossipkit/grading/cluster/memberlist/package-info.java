/** The wire format of HashiCorp's memberlist, which Serf, Consul and Alertmanager speak. */
package gossipkit.grading.cluster.memberlist;
