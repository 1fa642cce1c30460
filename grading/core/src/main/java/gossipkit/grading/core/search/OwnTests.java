package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the sources of somebody's own tests in a folder, archive or .java file. */
public final class OwnTests {

    private OwnTests() {}

    /**
     * The sources at that path.
     *
     * @param lab empty if their package is to tell it
     * @return each file by its path below the folder, or in the zip
     * @throws UsageError if there is no such path, or nothing there that could hold sources
     * @throws Ungradable if there are no sources, too many, or none that can be read
     */
    public static SubjectSources find(String argument, Optional<Lab> lab) throws Ungradable {
        Path path = path(argument);
        String name = SubjectFinder.nameOf(path);
        try {
            TestSearch search = new TestSearch(new SubmissionInventory(name, Map.of(name, path)));
            return search.find(lab.isPresent() ? lab.get() : labOf(search.labs(), name));
        } catch (IOException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }

    /**
     * The tests in a learner's own folder for that lab, with the data files of the project around it.
     *
     * @throws Ungradable as {@link #find}
     */
    public static SubjectSources local(KitFolder kit, Lab lab) throws Ungradable {
        Path folder = path(kit.ownTests(lab).toString());
        String name = SubjectFinder.nameOf(folder);
        String inRoot = PathOrder.nameIn(kit.rootOf(lab), folder) + "/";
        String project = SubjectSources.projectOf(inRoot);
        Predicate<String> wanted = path -> (project + path).startsWith(inRoot)
                || inRoot.equals("/")
                || FileKinds.mayBeData(path) && !path.contains(".jav");
        try {
            SourceTree tree = new FolderTree(name, kit.rootOf(lab).resolve(project), wanted);
            return new TestSearch(new SubmissionInventory(name, tree)).find(lab);
        } catch (IOException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }

    /**
     * The tests that a batch would find in a clone of that handout.
     *
     * @throws Ungradable as {@link #find}, with the same reason in each clone
     */
    public static SubjectSources inHandout(KitFolder handout, Lab lab) throws Ungradable {
        String name = "this repository";
        try {
            return new TestSearch(new SubmissionInventory(name, Map.of(name, handout.root()))).find(lab);
        } catch (IOException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }

    private static Path path(String argument) {
        try {
            Path path = Path.of(argument);
            if (!argument.isBlank() && Files.exists(path)) {
                return path;
            }
        } catch (InvalidPathException e) {
            // No file can have that name, so there is none.
        }
        throw new UsageError("no file or folder \"" + argument + "\": name the folder, zip or .java file of the tests");
    }

    private static Lab labOf(List<Lab> found, String name) {
        if (found.size() > 1 && !found.contains(Labs.flagship())) {
            throw new UsageError(name + " has tests of the labs " + found + ": choose one with --lab");
        }
        return found.size() == 1 ? found.get(0) : Labs.flagship();
    }
}
