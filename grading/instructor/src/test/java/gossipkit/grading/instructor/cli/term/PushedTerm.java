package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.Hosted.State;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.Revision.Code;
import gossipkit.grading.instructor.cli.term.Revision.Dates;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A random term on a git host, of which the test knows who pushed what and when, and when the teacher looked. */
final class PushedTerm {

    enum Looks {
        NONE,
        HOURLY,
        RANDOM
    }

    /** What the teacher names in --adjust for a team. */
    sealed interface Decision {
        record OfCommit(Revision commit) implements Decision {}

        record OfBranch(String branch) implements Decision {}

        record OfSubmission(Hosted repository) implements Decision {}
    }

    static final String PREFIX = "ds-versions-";

    final Course course;
    final Looks looks;
    final boolean handoutIsKnown;
    final MarkModel marks;
    final Revision handout;
    final Revision solution;
    final List<Student> students = new ArrayList<>();
    final List<Hosted> repositories = new ArrayList<>();
    final Map<Team, Decision> decisions = new IdentityHashMap<>();

    /** One around the deadline, one during or just after the late days, and two when no late day is left. */
    final List<LocalDateTime> batches;

    private final TreeSet<LocalDateTime> lookTimes = new TreeSet<>();
    private final RandomGenerator random;

    PushedTerm(long seed, Looks looks, boolean handoutIsKnown) {
        this.looks = looks;
        this.handoutIsKnown = handoutIsKnown;
        random = new SplittableRandom(seed * 6 + looks.ordinal() * 2L + (handoutIsKnown ? 1 : 0));
        course = Course.generate(seed).withoutEssay();
        marks = new MarkModel(course, Evidence.COMMITS, random.nextInt(6) == 0 ? List.of("--at-deadline") : List.of());
        LocalDateTime deadline = course.deadline();
        handout = new Revision("handout", Code.STARTER, "Teacher", Dates.of(deadline.minusDays(30)), List.of());
        Dates publication = Dates.of(deadline.plusHours(any(List.of(-60, -5, 2, 30, 80))));
        solution = new Revision("solution", Code.SOLUTION, "Teacher", publication, List.of(handout));
        batches = Stream.of(any(List.of(-3, 1, 8)), any(List.of(30, 52, 80)), 260, 400)
                .map(hours -> deadline.plusHours(hours).plusMinutes(7))
                .toList();
        planLooks();
        addTeam("Owls", "Ada Byron", "Bob Kahn");
        addTeam("Foxes", "Grace Hopper", "Jim Gray");
        Stream.of("Nancy Lynch", "Radia Perlman", "Leslie Lamport", "Vint Cerf").forEach(name -> addTeam("", name));

        any(students).extension = Optional.of(deadline.plusHours(any(List.of(1, 24, 29))));
        students.forEach(this::addRepository);
    }

    /** The teacher also collects before each batch. No look is in the minute of a push. */
    private void planLooks() {
        lookTimes.addAll(batches);
        LocalDateTime start = course.deadline().minusDays(4).plusMinutes(23);
        for (LocalDateTime time = start; time.isBefore(batches.getLast()); time = time.plusHours(1)) {
            if (looks == Looks.HOURLY || random.nextInt(40) == 0) {
                lookTimes.add(time);
            }
        }
    }

    Team addTeam(String name, String... members) {
        Team team = new Team(name, students.size(), new ArrayList<>(), List.of(), List.of(), List.of());
        for (String member : members) {
            Student student = new Student(member, 50_100 + students.size(), team);
            students.add(student);
            team.members().add(student);
        }
        return team;
    }

    private void addRepository(Student student) {
        repositories.add(Stream.generate(() -> repositoryOf(student))
                .filter(repository -> batches.stream()
                        .noneMatch(now -> new OpenCases(this, student, repository, now).includeRepository()))
                .findFirst()
                .orElseThrow());
    }

    /** A partner leaves their own repository untouched, pushes the team's work there for a while, or works apart. */
    private Hosted repositoryOf(Student student) {
        boolean isPartner = student != student.team.members().getFirst();
        List<State> pushes = new Pusher(this, student.name, random).play(random.nextInt(isPartner ? 3 : 7));
        if (isPartner && random.nextBoolean()) {
            List<State> teamWork = repositories.getLast().pushes();
            pushes = teamWork.subList(0, 1 + random.nextInt(teamWork.size()));
        }
        return new Hosted(PREFIX + student.login(), student.name, student.login(), pushes);
    }

    /** The teacher names a commit, a branch or a submission for some teams, as they are at that time. */
    void decide(LocalDateTime now) {
        for (Student student : students) {
            List<Hosted> own = repositoriesOf(student.team);
            OpenCases open = new OpenCases(this, student, own.getFirst(), now);
            Decision decision = own.size() > 1
                    ? new Decision.OfSubmission(any(own))
                    : decisionOn(own.getFirst().at(now));
            if (random.nextBoolean() && !open.includeDecision(decision)) {
                decisions.put(student.team, decision);
            }
        }
    }

    private Decision decisionOn(State state) {
        if (state.tips().containsKey(Hosted.SIDE) && random.nextBoolean()) {
            return new Decision.OfBranch(Hosted.SIDE);
        }
        return random.nextInt(3) == 0
                ? new Decision.OfSubmission(any(repositories))
                : new Decision.OfCommit(any(List.copyOf(state.commits())));
    }

    List<Hosted> repositoriesOf(Team team) {
        return repositories.stream()
                .filter(repository ->
                        team.members().stream().anyMatch(member -> member.name.equals(repository.owner())))
                .toList();
    }

    /** What each look up to that time saw. Without looks, there is only the clone as it is then. */
    List<State> seen(Hosted repository, LocalDateTime now) {
        return looks == Looks.NONE
                ? List.of(repository.at(now))
                : lookTimes.headSet(now, true).stream().map(repository::at).toList();
    }

    String describe(Team team, LocalDateTime now) {
        List<Object> lines = new ArrayList<>();
        lines.add("%s %s, due %s, batch at %s of %s"
                .formatted(course.settings(), marks.flags(), marks.due(team), now, batches));
        lines.add(looks == Looks.RANDOM ? "looks at " + lookTimes.headSet(now, true) : "looks: " + looks);
        repositoriesOf(team).forEach(repository -> lines.add(repository.describe(now)));
        switch (decisions.get(team)) {
            case null -> lines.add("no decision");
            case Decision.OfSubmission(Hosted named) -> lines.add("submission: " + named.describe(now));
            case Decision other -> lines.add(other);
        }
        return String.join("\n", lines.stream().map(Object::toString).toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
