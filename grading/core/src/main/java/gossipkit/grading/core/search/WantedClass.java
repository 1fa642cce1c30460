package gossipkit.grading.core.search;

import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.SourceOutline;
import java.util.List;
import java.util.function.Predicate;

/** A class to find in a submission, by its simple name. {@code isStarter} recognises the class as it was handed out. */
record WantedClass(Lab lab, String name, Predicate<SourceFile> isStarter) {

    /**
     * A lab's main or bonus class. A file counts as the starter while it has a TODO stub for each method to write.
     * Comparing with the kit's copy would not work: learners edit that copy, and their handout may be older.
     */
    static WantedClass of(Lab lab, Part part) {
        long methods = LabKind.of(lab).methodsToWrite(part);
        return new WantedClass(lab, part.className(), file -> file.outline().stubs() >= Math.max(1, methods));
    }

    /** The main class of each lab, without bonus classes. */
    static List<WantedClass> ofEach(List<Lab> labs) {
        return labs.stream().map(lab -> of(lab, lab.exercise())).toList();
    }

    /** A copy that also counts a file with that code as the starter. */
    WantedClass withStarter(String text) {
        String code = SourceOutline.of(text).codeHash();
        return new WantedClass(lab, name, isStarter.or(file -> file.codeHash().equals(code)));
    }

    String file() {
        return name + ".java";
    }

    boolean mayBeIn(SourceFile file) {
        return file.declares(name) || UploadOrder.isNamedAfter(file.name(), name);
    }

    /** Whether the file declares the class, and somebody has worked on it. */
    boolean isWrittenIn(SourceFile file) {
        return file.declares(name) && !isStarter.test(file);
    }
}
