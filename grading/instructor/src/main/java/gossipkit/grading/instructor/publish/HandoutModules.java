package gossipkit.grading.instructor.publish;

import static gossipkit.grading.core.submission.KitFolder.POM_BESIDE_PROJECT;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.importer.building.BuildTool;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** Adds the kit's Maven modules to a handout, for the labs that are not projects of their own. */
record HandoutModules(KitFolder kit, HandoutFiles files) {

    /** The start of a Maven command in a page. Pages that a checkout shares have {@code mvn}. */
    private static final Pattern MAVEN = Pattern.compile("(?m)(?<=^|`)(mvn|\\./mvnw)(?= )");

    private static final List<String> SHARED_FOLDERS = List.of("exercise/docs", "exercise/src/main/java/gossipkit/net");

    void add(List<Lab> labs, String graderVersion) throws IOException {
        for (String folder : SHARED_FOLDERS) {
            files.addAll(kit.root(), kit.root().resolve(folder));
        }
        for (Lab lab : labs) {
            addLab(lab);
        }
        files.ofKit().keySet().removeIf(Contents::isHidden);
        files.replace("pom.xml", "{grader}", graderVersion);
        if (Stream.of(BuildTool.values())
                .anyMatch(tool -> tool.builds(files.ofTeachers().keySet()))) {
            renameKitPom();
        }
        addWrapper();
    }

    private void addWrapper() {
        files.ofKit().putAll(MavenWrapper.files());
        String maven = files.ofKit().containsKey(POM_BESIDE_PROJECT)
                ? "./mvnw -f " + POM_BESIDE_PROJECT + " -Dsurefire.failIfNoSpecifiedTests=false"
                : "./mvnw";
        for (String path : List.copyOf(files.ofKit().keySet())) {
            if (path.endsWith(".md")) {
                files.add(path, MAVEN.matcher(files.text(path)).replaceAll(maven));
            }
        }
    }

    private void addLab(Lab lab) throws IOException {
        HandoutForm.of(lab).addToModules(kit.rootOf(lab), files);
        TaskTests.of(lab).forEach(files::add);
        CourseInstructions instructions = new CourseInstructions(lab);
        for (String path : List.copyOf(files.ofKit().keySet())) {
            if (path.matches("exercise/" + lab + "/[^/]*\\.md")) {
                files.add(path, instructions.page(FilenameUtils.getName(path), MovedPages.redirect(files.text(path))));
            }
        }
        if (lab.marking() == Marking.PAGE) {
            new OnePageHandout(lab, files).rewrite();
        }
    }

    /** Frees the handout's root for an imported project that has its own build. */
    private void renameKitPom() {
        files.ofKit().put(POM_BESIDE_PROJECT, files.ofKit().remove("pom.xml"));
        String parent = "  <relativePath>../" + POM_BESIDE_PROJECT + "</relativePath>\n  </parent>";
        files.replace("exercise/pom.xml", "</parent>", parent);
        files.replace("grading/pom.xml", "</parent>", parent);
        files.ofKit().remove(".mvn/maven.config");
        files.add(".gitattributes", MavenWrapper.ATTRIBUTES);
    }
}
