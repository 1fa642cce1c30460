package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What no learner may find: lines and class names of the reference, what is told of the mutants, and the hidden checks.
 *
 * @param lines each without the space around it
 * @param words names and sentences
 */
public record Secrets(SortedSet<String> lines, SortedSet<String> words) {

    /** Shorter lines may well be in anybody's program. */
    private static final int LINE_CHARS_MIN = 60;
    /** A name of one word may be anybody's. */
    private static final Pattern TELLING_NAME = Pattern.compile("([A-Z][a-z]+){2,}");

    /**
     * The secrets of a kit, of whatever lab.
     *
     * @throws GraderFault if the kit cannot be read
     */
    public static Secrets of(KitFolder kit, List<KnownMutant> mutants, Function<Lab, CheckCatalogue> checks) {
        try {
            SortedMap<String, String> references = new TreeMap<>();
            SortedMap<String, String> shown = texts(kit.root().resolve("tests/src/main/java"));
            shown.keySet().removeIf(Contents::isHidden);
            List<String> everybodys = new ArrayList<>(shown.values());
            List<CheckInfo> hidden = new ArrayList<>();
            for (Lab lab : Labs.all()) {
                references.putAll(texts(kit.solution(lab)));
                everybodys.addAll(whatEveryClassHas(kit, lab));
                checks.apply(Labs.whole(lab.id())).checks().stream()
                        .filter(check -> check.hidden() && !ActiveCourse.has(check.type()))
                        .forEach(hidden::add);
            }
            // A course's checks and diffs are never copied, and their names may be common words.
            List<KnownMutant> ofKit = mutants.stream()
                    .filter(mutant -> ActiveCourse.folder()
                            .filter(course -> kit.diff(mutant).startsWith(course.root()))
                            .isEmpty())
                    .toList();
            return of(references, everybodys, ofKit, hidden);
        } catch (IOException e) {
            throw new GraderFault("the kit cannot be read: " + e.getMessage(), e);
        }
    }

    /** Not the learner's first class: somebody may have written it here. */
    private static List<String> whatEveryClassHas(KitFolder kit, Lab lab) throws IOException {
        Path root = kit.rootOf(lab);
        List<String> all = new ArrayList<>();
        if (ActiveCourse.owns(lab.id())) {
            // Its starter may be the reference without the bodies of its methods.
            all.addAll(texts(root.resolve("exercise")).values());
            all.addAll(texts(root.resolve("tests")).values());
            return all;
        }
        all.addAll(
                texts(root.resolve("exercise/src/main/java/gossipkit/" + lab)).values());
        Path effortless = kit.trivial(lab).resolve("do-nothing");
        if (Files.isDirectory(effortless)) {
            all.addAll(texts(effortless).values());
        }
        if (lab.bonus().isPresent()) {
            Path bonus = kit.exercise(lab).resolve(lab.bonus().get().file());
            all.add(TextFile.contentOf(bonus));
        }
        return all;
    }

    private static SortedMap<String, String> texts(Path folder) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        CodeSources.contents(folder, path -> path.endsWith(".java"))
                .forEach((path, content) -> texts.put(path, TextFile.decode(content)));
        return texts;
    }

    /**
     * The secrets in those parts of a kit.
     *
     * @param reference the text of each of the reference's files, by its name
     * @param everybodys texts that learners have anyway: what is in them is no secret
     * @param mutants all of them
     * @param hidden the checks that stay with the instructor
     */
    static Secrets of(
            SortedMap<String, String> reference,
            Collection<String> everybodys,
            List<KnownMutant> mutants,
            List<CheckInfo> hidden) {
        Predicate<String> known = text -> everybodys.stream().anyMatch(one -> one.contains(text));
        SortedSet<String> lines = longLines(reference.values());
        lines.removeIf(known);
        SortedSet<String> words = new TreeSet<>();
        reference.keySet().stream()
                .map(file -> file.replace(".java", ""))
                .filter(name -> TELLING_NAME.matcher(name).matches())
                .forEach(words::add);
        words.removeIf(known);
        mutants.forEach(one -> words.addAll(List.of(one.id(), one.title(), one.belief(), one.wrong())));
        words.remove("");
        hidden.forEach(check -> words.addAll(wordsOf(check)));
        return new Secrets(lines, words);
    }

    private static SortedSet<String> wordsOf(CheckInfo check) {
        SortedSet<String> words = new TreeSet<>(check.hints());
        words.add(check.id());
        words.add(check.method().getName());
        words.add(check.type().getSimpleName());
        return words;
    }

    private static SortedSet<String> longLines(Collection<String> texts) {
        return texts.stream()
                .flatMap(Secrets::longLines)
                .filter(line -> !line.startsWith("import "))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> longLines(String text) {
        return text.lines().map(String::strip).filter(line -> line.length() >= LINE_CHARS_MIN);
    }

    /** Looks for them, in one text or path after another. */
    public Search search() {
        Map<String, List<String>> wordsByStart =
                words.stream().collect(Collectors.groupingBy(word -> word.substring(0, endOfName(word, 0))));
        return text -> word(text, wordsByStart)
                .or(() -> longLines(text).filter(lines::contains).findFirst());
    }

    /** The first word in a text, if there is any. There are hundreds of them, and megabytes to look through. */
    private static Optional<String> word(String text, Map<String, List<String>> wordsByStart) {
        for (int start = 0, end; start < text.length(); start = end + 1) {
            end = endOfName(text, start);
            for (String word : wordsByStart.getOrDefault(text.substring(start, end), List.of())) {
                if (standsAt(start, word, text)) {
                    return Optional.of(word);
                }
            }
        }
        return Optional.empty();
    }

    private static int endOfName(String text, int start) {
        int end = start;
        while (end < text.length() && isOfName(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Not within a longer name: there are checks that are called like a mutant and more. */
    private static boolean standsAt(int start, String word, String text) {
        int end = start + word.length();
        return text.startsWith(word, start) && (end == text.length() || !isOfName(text.charAt(end)));
    }

    private static boolean isOfName(char one) {
        return one == '-' || one == '_' || one < 128 && Character.isLetterOrDigit(one);
    }

    /** What finds secrets. */
    @FunctionalInterface
    public interface Search {

        /** The first secret in a text, if there is any. */
        Optional<String> in(String text);
    }
}
