package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A learner's sources, after each file without a package line was moved into the lab's package. Lines keep their
 * numbers.
 *
 * @param remarks a note to the learner for each moved file, safe to print
 */
public record DefaultPackage(SortedMap<String, String> files, List<String> remarks) {

    /** A file is not moved if the package already has a type of its name: it is probably an old copy. */
    public static DefaultPackage move(Lab lab, SortedMap<String, String> texts) {

        String target = SubjectPackage.ofLearners(lab);
        String packageLine = "package " + target + ";";
        Set<String> declared = new HashSet<>();
        texts.values().forEach(text -> declared.addAll(SourceOutline.of(text).qualifiedTypes()));
        DefaultPackage moved = new DefaultPackage(new TreeMap<>(texts), new ArrayList<>());
        texts.forEach((name, text) -> {
            SourceOutline outline = SourceOutline.of(text);
            if (outline.packageName().isEmpty()
                    && outline.types().stream().noneMatch(type -> declared.contains(target + "." + type))) {
                moved.files.put(name, packageLine + " " + text);
                moved.remarks.add(Harmless.line(name, Harmless.CHARS_MAX)
                        + " has no package line. The kit read it as if it began with \"" + packageLine + "\"");
            }
        });
        return moved;
    }
}
