/**
 * Histories of one member: lists of {@link gossipkit.tests.swim.history.Move}s over all inputs, played beside the
 * model. Every task has one check that plays them all, and fails if the model blames its task. {@link EpisodeGenerator}
 * groups moves, {@code RandomHistory} draws them, and {@code LargeHistories} has the large runs.
 */
package gossipkit.tests.swim.history;
