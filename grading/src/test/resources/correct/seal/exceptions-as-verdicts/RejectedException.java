package gossipkit.exercise.seal;

import gossipkit.seal.Verdict;

public class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;
    private final Verdict verdict;

    public RejectedException(Verdict verdict) { super(verdict.name()); this.verdict = verdict; }
    public Verdict getVerdict() { return verdict; }
    @Override public synchronized Throwable fillInStackTrace() { return this; }
}
