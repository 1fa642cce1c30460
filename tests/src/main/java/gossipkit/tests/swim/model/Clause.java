package gossipkit.tests.swim.model;

/**
 * What the model demands: a rule, and the one task in which a learner has to obey it. A rule that grows from task to task
 * has several clauses. So one mistake costs one rule of one item, and no task is blamed for a later one.
 */
public enum Clause {
    V1(1),
    V2(1),
    G1_WHOLE_VIEW(1),
    J1(1),
    J2(1),
    V2_NOTHING_QUEUED(2),
    P1(2),
    P2(2),
    G5_PING(2),
    P2_RELAYED(3),
    P3(3),
    P6(3),
    P7(3),
    P8(3),
    R1(3),
    P5(4),
    T1(4),
    T2(4),
    T4(4),
    T6(4),
    T7(4),
    P4(5),
    P6_WHICH_ACK(5),
    M1(6),
    M2(6),
    M3(6),
    M5(6),
    S1(6),
    S2(6),
    S3(6),
    S4(6),
    S5(6),
    S6(6),
    L3(6),
    M4(7),
    M6(7),
    T3(7),
    T5(7),
    G1_NEWEST(8),
    G2(8),
    K1(8),
    R1_METADATA_AND_TIMERS(8),
    P8_AFTER_LEAVE(9),
    L1(9),
    L2(9),
    G1(10),
    G3(10),
    G4(10),
    G5(10);

    private final int task;

    Clause(int task) {
        this.task = task;
    }

    /** The id of its rule. */
    public String rule() {
        return name().substring(0, 2);
    }

    /** The number of the task that is blamed. */
    public int task() {
        return task;
    }
}
