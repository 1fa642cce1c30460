package gossipkit.exercise.swim;

import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.util.List;

interface Broadcasts {

    void add(MemberUpdate claim);

    void drop(MemberId id);

    boolean isEmpty();

    List<MemberUpdate> take(List<MemberUpdate> compulsory);
}
