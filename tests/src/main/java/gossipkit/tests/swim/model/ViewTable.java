package gossipkit.tests.swim.model;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.tests.Holdings;
import gossipkit.tests.protocol.PendingTimers;
import gossipkit.tests.swim.harness.ViewText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the table under a SWIM failure: the found view next to the expected one, with the pending deadlines. */
record ViewTable(GossipConfig config, ModelledView view, ProbeJudge probes, SuspicionTimers suspicions) {

    Holdings beside(List<Member> found) {
        Map<String, String> notes = new HashMap<>();
        List<Member> expected = view.all().stream().map(view::expectedInReport).toList();
        for (Member member : expected) {
            String note = Stream.of(
                            probes.deadlineText(member.id()),
                            suspicions.deadlineText(member.id()).filter(end -> member.state() == MemberState.SUSPECT),
                            retention(member))
                    .flatMap(Optional::stream)
                    .collect(Collectors.joining("; "));
            if (!note.isEmpty()) {
                notes.put(member.id().value(), note);
            }
        }
        return ViewText.of(view.self().id(), found, expected).withNotes(notes);
    }

    private Optional<String> retention(Member member) {
        return Optional.of(member)
                .filter(gone -> view.get(gone.id()).equals(Optional.of(gone)))
                .filter(gone -> !ModelledView.isActive(gone) && !view.isSelf(gone.id()))
                .filter(gone -> config.deadRetention().compareTo(PendingTimers.FOR_EVER) < 0)
                .map(gone -> "kept until " + ViewText.time(gone.lastUpdate().plus(config.deadRetention())));
    }
}
