/** The viva questions of the lab "quorum". Handouts leave this package out. */
package gossipkit.tests.quorum.viva;
