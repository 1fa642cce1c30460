package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.GossipConfig;

/** What all parts of one member share. */
record Context(GossipConfig config, Time time, Dice dice, Outbox outbox, View view) {}
