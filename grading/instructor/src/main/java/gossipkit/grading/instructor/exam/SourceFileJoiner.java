package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Joins a reference and its helpers into one file in the learners' package, since a hunt hands out one file. */
final class SourceFileJoiner {

    private SourceFileJoiner() {}

    /** The helpers come first, the lab's class last. */
    static String of(SubjectSources sources) {
        String mainFile = sources.lab().exercise().file();
        List<String> texts = new ArrayList<>();
        sources.files().forEach((file, text) -> {
            if (!file.equals(mainFile) && !file.equals("package-info.java")) {
                texts.add(text.replaceAll("(?m)^public ", ""));
            }
        });
        texts.add(sources.files().get(mainFile));
        Set<String> imports = new TreeSet<>();
        List<String> body = new ArrayList<>();
        texts.stream()
                .flatMap(text ->
                        Implementations.inLearnersPackage(text, sources.lab()).lines())
                .filter(line -> !line.startsWith("package "))
                .forEach(line -> (line.startsWith("import ") ? imports : body).add(line));
        return "package " + SubjectPackage.ofLearners(sources.lab()) + ";\n\n" + String.join("\n", imports) + "\n"
                + String.join("\n", body) + "\n";
    }
}
