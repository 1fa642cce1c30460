package gossipkit.tests.simulation;

import gossipkit.tests.simulation.Picture.Colour;

/**
 * A per-member counter, such as votes received. The page of {@code kit simulate} draws it as an arc around the member,
 * which is a full circle when the count equals the cluster size.
 *
 * @param word what is counted, in a few letters: {@code Echo x}
 * @param circle 0 for the innermost one. The arcs of one circle follow each other clockwise
 */
public record Tally(String word, Colour colour, int circle) {}
