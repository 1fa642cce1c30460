package gossipkit.tests.swim.model;

/**
 * The names that clauses had in release 1.1.0, so that old checks compile. Not for new checks. Each maps to a clause of
 * the same rule and task, which is all that an old check uses.
 */
public sealed interface OldClauses permits Clause {
    Clause V1 = Clause.V1_SORTED_BY_ID;
    Clause V2 = Clause.V2_KNOWS_ONLY_ITSELF;
    Clause G1_WHOLE_VIEW = Clause.G1_SYNC_HAS_OWN_CLAIM;
    Clause J1 = Clause.J1_EACH_SEED_ONCE;
    Clause P1 = Clause.P1_ONE_PING_PER_TICK;
    Clause P2 = Clause.P2_INCREASING;
    Clause G5_PING = Clause.G5_PING_ONLY_ACTIVE_OTHERS;
    Clause P2_RELAYED = Clause.P2_RELAYED_PING;
    Clause P3 = Clause.P3_PING_IS_ANSWERED;
    Clause P6 = Clause.P6_ACK_ENDS_PROBE;
    Clause P7 = Clause.P7_TARGET_IS_PINGED;
    Clause P8 = Clause.P8_OLD_RELAY_IS_FORGOTTEN;
    Clause R1 = Clause.R1_NULL_IS_REFUSED;
    Clause P5 = Clause.P5_SILENCE_MAKES_SUSPECT;
    Clause T2 = Clause.T2_TIMER_IS_SCHEDULED;
    Clause T6 = Clause.T6_ACK_DOES_NOT_CLEAR;
    Clause P4 = Clause.P4_RELAYS_ARE_ASKED;
    Clause P6_WHICH_ACK = Clause.P6_ACK_AFTER_TIMEOUT;
    Clause M1 = Clause.M1_NEW_MEMBER_IS_STORED;
    Clause M2 = Clause.M2_ADDRESS_AND_METADATA;
    Clause M3 = Clause.M3_LOSER_CHANGES_NOTHING;
    Clause S1 = Clause.S1_IS_REFUTED;
    Clause S4 = Clause.S4_EARLIER_LIFE_IS_REFUTED;
    Clause S5 = Clause.S5_NEVER_DECREASES;
    Clause L3 = Clause.L3_HIGHER_INCARNATION_WINS;
    Clause M4 = Clause.M4_WINNER_IS_QUEUED;
    Clause M6 = Clause.M6_FORGOTTEN_AFTER_RETENTION;
    Clause T3 = Clause.T3_SUSPECT_DIES;
    Clause G1_NEWEST = Clause.G1_CURRENT_CLAIM;
    Clause G2 = Clause.G2_NOT_TOO_OFTEN;
    Clause K1 = Clause.K1_STORES_THE_PAIR;
    Clause R1_METADATA_AND_TIMERS = Clause.R1_NULL_IS_REFUSED_LATER;
    Clause L1 = Clause.L1_OWN_CLAIM_IS_LEFT;
    Clause L2 = Clause.L2_TICKS_AND_TIMERS_DO_NOTHING;
    Clause G1 = Clause.G1_MAX_PIGGYBACK;
    Clause G3 = Clause.G3_AT_MOST_FANOUT;
    Clause G4 = Clause.G4_NUMBER_OF_RECEIVERS;
    Clause G5 = Clause.G5_NOT_THE_OWN_ADDRESS;
}
