/** Sequences of calls on the classes of an imported lab, as data: recorded from its tests, and played by reflection. */
package gossipkit.grading.remote.sequence;
