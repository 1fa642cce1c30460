package gossipkit.tests.simulation;

import gossipkit.tests.simulation.Picture.Colour;

/**
 * A number that each member has, such as the votes that it has received. A page draws it as an arc around the member.
 * The arc is a full circle if the number is the size of the cluster.
 *
 * @param word what is counted, in a few letters: {@code Echo x}
 * @param circle 0 for the innermost one. The arcs of one circle follow each other clockwise
 */
public record Tally(String word, Colour colour, int circle) {}
