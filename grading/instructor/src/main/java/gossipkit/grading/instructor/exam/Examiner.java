package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.exam.Question.Answer;
import gossipkit.grading.report.text.FilesText;
import gossipkit.tests.viva.Scene;
import gossipkit.tests.viva.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Makes vivas for the submissions of one lab, by running them and its mutants through the same scenes. */
public final class Examiner {

    /** How many variations of each scene are tried at most. */
    private static final int ROUNDS = 6;

    /** Wrong lines are drawn from so many that stand nearest to the right one. */
    private static final int NEIGHBOURS = 8;

    private final List<Scene> scenes;
    private final List<KnownMutant> mutants;
    private final IsolatedSubjects isolated;
    private final Subjects subjects;
    private final Map<KnownMutant, LoadedSubject> loaded = new HashMap<>();
    private final KillSwitch killSwitch = new KillSwitch(KillSwitch.limit());

    /**
     * @param mutants those of all labs
     * @param subjects loads the mutants
     * @param isolated where submissions run
     * @throws UsageError if the lab has no scenes
     */
    public Examiner(Lab lab, List<KnownMutant> mutants, Subjects subjects, IsolatedSubjects isolated) {
        this.scenes = scenes(lab);
        this.mutants = KnownMutants.ofBase(KnownMutants.of(lab, mutants));
        this.subjects = subjects;
        this.isolated = isolated;
        if (scenes.isEmpty()) {
            throw new UsageError("the lab " + lab + " has no viva; these have one: "
                    + Labs.all().stream()
                            .filter(other -> !scenes(other).isEmpty())
                            .map(Lab::id)
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Those of a lab; none if it has no viva. */
    static List<Scene> scenes(Lab lab) {
        return ReflectionSupport.tryToLoadClass("gossipkit.tests." + lab + ".viva.Scenes").toOptional().stream()
                .flatMap(type -> ((List<?>) ((Supplier<?>) ReflectionSupport.newInstance(type)).get()).stream())
                .map(Scene.class::cast)
                .toList();
    }

    /**
     * The same sources, name and seed always give the same viva.
     *
     * @throws Ungradable if the submission cannot be run, or does too little to ask about
     */
    @SuppressWarnings("try")
    public Viva examine(SubjectSources sources, long seed) throws Ungradable {
        Conditions conditions = new Conditions(sources, isolated.compile(sources.base()));
        Random random =
                new Random(new Sha256().add(seed + " viva " + sources.name()).number());
        List<Question> questions = new ArrayList<>();
        try (PrintedOutput dropped = new PrintedOutput();
                LoadedSubject subject = isolated.load(conditions.prepared())) {
            List<Scene> order = shuffled(scenes, random);
            for (int turn = 0; turn < ROUNDS * order.size() && questions.size() < Viva.QUESTIONS; turn++) {
                Situation situation = new Situation(order.get(turn % order.size()), random.nextLong(), killSwitch);
                question(situation, subject, conditions, questions, random).ifPresent(questions::add);
            }
            Optional<String> forbidden = subject.instances().observations().forbiddenCall();
            if (forbidden.isPresent()) {
                throw new Ungradable(Verdict.FORBIDDEN, sources.name(), Harmless.block(forbidden.get()));
            }
        }
        if (questions.size() < Viva.QUESTIONS) {
            throw new Ungradable(
                    Verdict.NOT_FOUND,
                    sources.name(),
                    "too little of it works: there is something to ask in " + questions.size() + " situations, and "
                            + Viva.QUESTIONS + " are needed");
        }
        return new Viva(sources.name(), questions, FilesText.worthTelling(sources.selection(), sources.lab()));
    }

    private Optional<Question> question(
            Situation situation, LoadedSubject subject, Conditions conditions, List<Question> earlier, Random random) {
        Optional<Stage> played = situation
                .certain(subject)
                .filter(stage ->
                        earlier.stream().noneMatch(asked -> asked.truth().text().equals(stage.answer())));
        List<Answer> answers =
                played.map(stage -> answers(situation, stage, random)).orElse(List.of());
        if (answers.size() < Question.CHOICES) {
            return Optional.empty();
        }
        Stage stage = played.get();
        Influence influence = Influence.of(situation, subject, conditions, stage.answer());
        if (influence.unreached().size() < Question.CHOICES - 1) {
            return Optional.empty();
        }
        return influence
                .mostTelling(stage.answer(), answers, earlier)
                .map(turn -> new Question(
                        stage.question(),
                        Diagram.of(stage.situation(), Optional.empty()).orElseThrow(),
                        shuffled(answers, random),
                        lines(turn.line(), influence.unreached(), random),
                        turn.line(),
                        turn.answer()));
    }

    /** The truth, and up to three that differ from it and from each other. */
    private List<Answer> answers(Situation situation, Stage truth, Random random) {
        List<Answer> answers = new ArrayList<>(List.of(Answer.of(truth, Optional.empty())));
        for (KnownMutant mutant : shuffled(mutants, random)) {
            if (answers.size() < Question.CHOICES && situation.scene().rules().contains(mutant.rule())) {
                LoadedSubject wrong = loaded.computeIfAbsent(mutant, this::load);
                wrong.budget().renew();
                situation
                        .certain(wrong)
                        .map(stage -> Answer.of(stage, Optional.of(mutant)))
                        .filter(answer -> answers.stream().allMatch(answer::differsFrom))
                        .ifPresent(answers::add);
            }
        }
        return answers;
    }

    private LoadedSubject load(KnownMutant mutant) {
        return Ungradable.orFault(() -> subjects.load(subjects.mutant(mutant).sources()));
    }

    private static List<SourceLine> lines(SourceLine deciding, List<SourceLine> unreached, Random random) {
        List<SourceLine> nearest = unreached.stream()
                .sorted(Comparator.comparing((SourceLine line) -> !line.file().equals(deciding.file()))
                        .thenComparing(line -> Math.abs(line.number() - deciding.number())))
                .limit(NEIGHBOURS)
                .toList();
        return shuffled(
                Stream.concat(Stream.of(deciding), shuffled(nearest, random).stream())
                        .limit(Question.CHOICES)
                        .toList(),
                random);
    }

    private static <T> List<T> shuffled(List<T> all, Random random) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }
}
