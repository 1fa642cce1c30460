package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.grading.cluster.tls.HandshakeDiagnosis;
import gossipkit.net.Address;
import gossipkit.swim.MemberId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Warns the user of a node about problems with other members, without repeats. Runs on the {@link Loop}. */
final class PeerWarnings {

    /** A warning quotes the sender's label, so without a limit a sender could fill the screen. */
    private static final int MISMATCHES_MAX = 10;

    private final Consumer<String> warnUser;
    private final Map<Address, String> exchangeFailures = new HashMap<>();
    private final Set<String> mismatches = new HashSet<>();
    private boolean warnedOfSameName;

    PeerWarnings(Consumer<String> warnUser) {
        this.warnUser = warnUser;
    }

    /** Warns again only if the cause has changed, or an exchange of member lists has worked in between. */
    void exchangeFailed(Address with, Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        String why = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        if (!why.equals(exchangeFailures.put(with, why))) {
            warnUser.accept("no view from " + with + ": " + why);
        }
    }

    void exchangeWorked(Address with) {
        exchangeFailures.remove(with);
    }

    void mismatch(String host, ClusterMismatch why) {
        String sender = "ignoring a sender on " + host + ": ";
        String warning = sender + why.getMessage();
        // A kit node whose label was refused then probes for TLS. That probe needs no second warning.
        boolean isTlsProbe = why.getMessage().equals(HandshakeDiagnosis.USES_TLS)
                && mismatches.stream().anyMatch(earlier -> earlier.startsWith(sender));
        if (!isTlsProbe && mismatches.size() < MISMATCHES_MAX && mismatches.add(warning)) {
            warnUser.accept(warning);
        }
    }

    /** Warns that another member has the name of this node. */
    void namesake(MemberId name, Address other) {
        if (!warnedOfSameName) {
            warnedOfSameName = true;
            warnUser.accept("the cluster knows another " + name + ", at " + other
                    + ", and will not believe this one. Was that you, before a crash? Take that address again, or"
                    + " choose another name.");
        }
    }
}
