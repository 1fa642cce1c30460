package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.sim.Simulation;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** The checks of one lab and the code that they use: without other labs, the starters and the lab's card. */
final class LabCode {

    private final KitFolder kit;
    private final Lab lab;
    private final List<String> foreign = new ArrayList<>(List.of("gossipkit/exercise/", "META-INF/"));

    LabCode(KitFolder kit, Lab lab) {
        this.kit = kit;
        this.lab = lab;
        for (Lab other : Labs.all()) {
            if (!other.equals(lab) && !lab.over().containsKey(other.id())) {
                foreign.add("gossipkit/tests/" + other + "/");
                // The simulator, which all labs share, uses the flagship's vocabulary.
                if (!other.equals(Labs.flagship())) {
                    foreign.add("gossipkit/" + other + "/");
                }
            }
        }
    }

    /** Covers the running classes as well as the sources, because the build may be behind them. */
    String fingerprint() {
        Sha256 hash = new Sha256();
        List<Path> places = new ArrayList<>(sourceRoots());
        places.addAll(List.of(CodeSources.of(Check.class), CodeSources.of(Simulation.class)));
        places.addAll(ActiveCourse.classes());
        places.forEach(place -> CodeSources.addTo(hash, place, this::belongs));
        return hash.hex();
    }

    /** Whether a source of the checks or of the reference was saved after that time. */
    boolean changedAfter(FileTime time) {
        List<Path> roots = new ArrayList<>(sourceRoots());
        roots.add(kit.solution(lab));
        try {
            for (Path root : roots) {
                for (Path file : filesIn(root).values()) {
                    if (Files.getLastModifiedTime(file).compareTo(time) > 0) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private List<Path> sourceRoots() {
        return List.of(kit.root().resolve("tests/src/main/java"), kit.root().resolve("exercise/src/main/java"));
    }

    private SortedMap<String, Path> filesIn(Path root) throws IOException {
        SortedMap<String, Path> files = CodeSources.filesIn(root);
        files.keySet().removeIf(name -> !belongs(name));
        return files;
    }

    private boolean belongs(String name) {
        return (name.endsWith(".java") || name.endsWith(".class"))
                && foreign.stream().noneMatch(name::startsWith);
    }

    private GraderFault unreadable(IOException e) {
        return new GraderFault("the code of the lab " + lab + " cannot be read: " + e.getMessage(), e);
    }
}
