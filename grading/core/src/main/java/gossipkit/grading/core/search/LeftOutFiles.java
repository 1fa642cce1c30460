package gossipkit.grading.core.search;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.FileSelection.PassedOver;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.remote.host.SubmissionLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Says why each Java file and archive of a submission was not compiled with the graded file {@code main}. */
record LeftOutFiles(SubmissionInventory inventory, WantedClass wanted, SourceFile main) {

    /** @param copies why other copies of the used files were skipped, by their paths */
    FileSelection selection(UsedFiles used, Map<String, String> copies, List<String> remarks) {
        Map<String, String> reasons = new LinkedHashMap<>(copies);
        inventory.problems().forEach((path, why) -> reasons.put(path, why.reason()));
        LabKind kind = LabKind.of(wanted.lab());
        Set<String> mentioned = new HashSet<>();
        used.texts()
                .values()
                .forEach(text ->
                        mentioned.addAll(inventory.scans().references(text).simple()));
        Set<String> handedOut = handedOutWithProject();
        inventory.sources().stream()
                .filter(file -> !cameWithTheKit(file))
                .filter(file -> Collections.disjoint(file.outline().qualifiedTypes(), handedOut))
                .forEach(file -> reasons.putIfAbsent(file.path(), reason(file, mentioned, kind)));
        inventory.closed().forEach(path -> reasons.put(path, "not opened, since the class was found outside of it"));
        used.paths().forEach(reasons::remove);
        List<String> helpers =
                used.paths().stream().filter(path -> !path.equals(main.path())).toList();
        List<PassedOver> passedOver = reasons.entrySet().stream()
                .map(file -> new PassedOver(file.getKey(), file.getValue()))
                .toList();
        return new FileSelection(main.path(), helpers, passedOver, 0, used.notUtf8(), remarks, false)
                .withMore(remarksOnSimilarNames(used, reasons.keySet()));
    }

    /** A remark for each missing class whose name resembles that of a file, which suggests a typo. */
    private List<String> remarksOnSimilarNames(UsedFiles used, Set<String> passedOver) {
        LabKind kind = LabKind.of(wanted.lab());
        List<String> required = wanted.lab().project().outline().required();
        List<String> missing = new ArrayList<>(required);
        List<String> paths = new ArrayList<>();
        for (SourceFile file : inventory.sources()) {
            List<String> types = kind.typesOf(file.outline());
            missing.removeAll(types);
            if (Collections.disjoint(types, required)
                    && (passedOver.contains(file.path()) || used.paths().contains(file.path()))) {
                paths.add(file.path());
            }
        }
        paths.addAll(inventory.others());
        Map<String, String> byStem = new LinkedHashMap<>();
        paths.forEach(path ->
                byStem.putIfAbsent(path.substring(path.lastIndexOf('/') + 1).split("\\.", 2)[0], path));
        return missing.stream()
                .flatMap(type -> NearestNames.typoOf(ClassFiles.simpleName(type), byStem.keySet()).stream()
                        .map(stem -> "no Java source declares the class " + type + ". If "
                                + Harmless.name(byStem.get(stem))
                                + " is meant, check the names of the file, the class and the package"))
                .toList();
    }

    /** Whether the file came with the kit. Listing such files would hide those that matter. */
    private boolean cameWithTheKit(SourceFile file) {
        String path = "/" + file.path();
        return file.name().equals("package-info.java")
                || path.contains("/exercise/src/") && !path.contains("/" + KitFolder.placeOf(wanted.lab()) + "/");
    }

    /** The given types and the visible tests. A changed copy of a given type gets a remark instead. */
    private Set<String> handedOutWithProject() {
        Project project = wanted.lab().project();
        Set<String> types = new HashSet<>(project.outline().given());
        project.tests(false)
                .forEach((file, text) ->
                        types.addAll(SourceOutline.of(file, text).qualifiedTypes()));
        return types;
    }

    private String reason(SourceFile file, Set<String> mentioned, LabKind kind) {
        String filePackage = file.outline().packageName();
        String mainPackage = main.outline().packageName();
        String expected = mainPackage.isEmpty() ? SubjectPackage.ofLearners(wanted.lab()) : mainPackage;
        if (filePackage.equals(wanted.lab().vocabulary()) || filePackage.equals(SubmissionLoader.SHARED)) {
            return "the grader has its own " + filePackage;
        }
        if (kind.isGiven(file.outline())) {
            return "the grader has its own copy";
        }
        if (SubjectPackage.isProvided(filePackage)) {
            return "it is not in the package " + expected + " or below it";
        }
        if (!filePackage.equals(mainPackage) && file.outline().types().stream().anyMatch(mentioned::contains)) {
            return "to be used, it must begin with \"package " + expected + ";\""
                    + (filePackage.isEmpty() ? "" : " or be imported");
        }
        return wanted.mayBeIn(main) ? wanted.name() + " does not use it" : "no graded file uses it";
    }
}
