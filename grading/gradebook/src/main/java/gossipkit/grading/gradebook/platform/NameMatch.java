package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.platform.Teams.Team;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of looking up a name on the roster.
 *
 * @param learners one learner or a whole team; all candidates if there is a doubt
 * @param doubt why it is not clear, as the end of a sentence that begins with the name
 */
public record NameMatch(List<Learner> learners, Optional<String> doubt) {

    public static NameMatch sure(List<Learner> learners) {
        return new NameMatch(learners, Optional.empty());
    }

    public static NameMatch unclear(List<Learner> candidates, String why) {
        return new NameMatch(candidates, Optional.of(why));
    }

    public static NameMatch of(List<Learner> found) {
        return switch (found.size()) {
            case 0 -> unclear(found, "fits nobody on the roster");
            case 1 -> sure(found);
            default -> unclear(found, "fits " + found.size() + " learners on the roster");
        };
    }

    public boolean isSure() {
        return doubt.isEmpty();
    }

    /** Also considers the teams with that name. The result is sure if they are one team and no other learner fits. */
    public NameMatch orTeam(List<Team> teams) {
        if (teams.isEmpty()) {
            return this;
        }
        List<Learner> members =
                teams.stream().flatMap(team -> team.members().stream()).toList();
        if (teams.size() > 1) {
            return unclear(members, "fits " + teams.size() + " teams on the roster");
        }
        return learners.isEmpty() || learners.equals(members)
                ? sure(members)
                : unclear(union(learners, members), "fits both a team and a learner on the roster");
    }

    public static List<Learner> union(List<Learner> some, List<Learner> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    public static List<Learner> common(List<Learner> some, List<Learner> others) {
        return some.stream().filter(others::contains).toList();
    }

    /** The unclear match for a name that came with another person's id, or with an unknown id. */
    public static NameMatch contradiction(List<Learner> named, List<Learner> owners) {
        String id =
                owners.isEmpty() ? "another id" : "the id of " + owners.get(0).name();
        return unclear(union(named, owners), "has the name of " + named.get(0).name() + ", but " + id);
    }
}
