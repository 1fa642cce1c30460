/** The scenes of the viva of "quorum". Handouts leave this package out. */
package gossipkit.tests.quorum.viva;
