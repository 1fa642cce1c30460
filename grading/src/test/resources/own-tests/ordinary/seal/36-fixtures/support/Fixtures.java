package gossipkit.exercise.seal.support;

import gossipkit.exercise.seal.Gate;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
public final class Fixtures {
    public static long millis = 1_000_000;
    private Fixtures() { throw new AssertionError(); }
    public static Seal gate(String who, SealConfig config) { return new Gate(new Keyring(who, Map.of("alice", Bytes.utf8("a"), "bob", Bytes.utf8("b"))), config, () -> Instant.ofEpochMilli(millis)); }
}
