package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.PathOrder;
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
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Where a kit's secrets are. */
public final class KitSecrets {

    private KitSecrets() {}

    /**
     * The secrets of a kit, of whatever lab.
     *
     * @throws GraderFault if the kit cannot be read
     */
    public static Secrets of(KitFolder kit, List<KnownMutant> mutants, Function<Lab, CheckCatalogue> checks) {
        try {
            SortedMap<String, String> references = new TreeMap<>();
            SortedMap<String, String> everybodys = texts(kit.root(), kit.root().resolve("tests/src/main/java"));
            everybodys.keySet().removeIf(Contents::isHidden);
            List<CheckInfo> hidden = new ArrayList<>();
            for (Lab lab : Labs.all()) {
                for (Path folder : HandoutForm.of(lab).secretSources(kit)) {
                    texts(folder, folder).forEach((file, text) -> references.merge(file, text + "\n", String::concat));
                    everybodys.putAll(whatEveryClassHas(kit, lab));
                    checks.apply(Labs.whole(lab.id())).checks().stream()
                            .filter(check -> check.hidden() && !ActiveCourse.has(check.type()))
                            .forEach(hidden::add);
                }
            }
            // A course's hidden checks and diffs are never copied, and their names may be common words.
            List<KnownMutant> ofKit = mutants.stream()
                    .filter(mutant -> !mutant.isPublishedSolution())
                    .filter(mutant -> ActiveCourse.folder()
                            .filter(course -> kit.diff(mutant).startsWith(course.root()))
                            .isEmpty())
                    .toList();
            return Secrets.of(references, everybodys.values(), ofKit, hidden);
        } catch (IOException e) {
            throw new GraderFault("the kit cannot be read: " + e.getMessage(), e);
        }
    }

    /** Not the learner's first class: somebody may have written it here. */
    private static SortedMap<String, String> whatEveryClassHas(KitFolder kit, Lab lab) throws IOException {
        if (ActiveCourse.owns(lab.id())) {
            // Its starter may be the reference without the bodies of its methods.
            SortedMap<String, String> texts =
                    texts(kit.rootOf(lab), kit.rootOf(lab).resolve("exercise"));
            texts.putAll(texts(kit.rootOf(lab), kit.rootOf(lab).resolve("tests")));
            return texts;
        }
        SortedMap<String, String> texts =
                texts(kit.root(), kit.root().resolve("exercise/src/main/java/gossipkit/" + lab));
        Path effortless = kit.trivial(lab).resolve("do-nothing");
        if (Files.isDirectory(effortless)) {
            texts.putAll(texts(kit.root(), effortless));
        }
        if (lab.bonus().isPresent()) {
            Path bonus = kit.exercise(lab).resolve(lab.bonus().get().file());
            texts.put(bonus.toString(), TextFile.contentOf(bonus));
        }
        return texts;
    }

    private static SortedMap<String, String> texts(Path root, Path folder) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        CodeSources.contents(folder, name -> name.endsWith(".java"))
                .forEach((name, bytes) ->
                        texts.put(PathOrder.nameIn(root, folder.resolve(name)), TextFile.decode(bytes)));
        return texts;
    }
}
