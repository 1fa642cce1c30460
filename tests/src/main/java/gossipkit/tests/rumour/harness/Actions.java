package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourAction.Send;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.tests.protocol.ActionList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a call returned. A check asks what is in it, never in which order.
 *
 * @param all the actions
 */
public record Actions(List<?> all) implements ActionList {

    /** Copies the list. */
    public Actions {
        all = List.copyOf(all);
    }

    /** What the application was told. */
    public List<Rumour> delivered() {
        return ofType(Deliver.class).stream().map(Deliver::rumour).toList();
    }

    /** All that was sent. */
    public List<Send> sends() {
        return ofType(Send.class);
    }

    /** What was sent of that kind of message. */
    public List<Send> sends(Class<? extends RumourMessage> kind) {
        return sending(Send.class, kind);
    }

    /** Whether a Push tells that rumour. */
    public boolean tell(Rumour rumour) {
        return messages(Push.class).stream()
                .flatMap(push -> push.rumours().stream())
                .anyMatch(told -> told.id().equals(rumour.id()));
    }

    /** The ids that its messages name. */
    Set<String> ids() {
        Set<String> ids = new HashSet<>();
        sends().forEach(send -> ids.addAll(RumourWords.idsIn(send.message())));
        return ids;
    }

    /** {@code [Deliver(soup), Known[cake] to bob]}. */
    @Override
    public String toString() {
        return all.isEmpty() ? "nothing" : all.stream().map(Actions::text).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String text(Object action) {
        return action instanceof Send send ? send.message() + " to " + Values.nameOf(send.to()) : action.toString();
    }
}
