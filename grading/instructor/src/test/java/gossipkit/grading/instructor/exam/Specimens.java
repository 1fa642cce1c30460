package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A class of tests, of which only some methods are to be written, and what to run it on. */
final class Specimens {

    static final KitFolder KIT = KitFolder.find();

    private static final Path TEMPLATE = Checkout.path("grading/src/test/resources/own-tests/ATest.java");

    private Specimens() {}

    /** The source of {@code ATest}; it has a method {@code member()}, and one that has a rumour {@code refuted()}. */
    static String aTest(String methods) {
        try {
            return Files.readString(TEMPLATE).replace("// HERE", methods);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The test that the instructions of that lab end with. */
    static String exampleOf(Lab lab) {
        return exampleIn(KIT.instructions(lab).resolve("README.md"));
    }

    /** The last block of Java in that page. */
    static String exampleIn(Path file) {
        String page = TextFile.read(file);
        int start = page.lastIndexOf("```java\n") + "```java\n".length();
        return page.substring(start, page.indexOf("```", start));
    }

    static List<KnownMutant> mutants(String... ids) {
        return new KnownMutants(KIT)
                .list().stream()
                        .filter(mutant -> List.of(ids).contains(mutant.id()))
                        .toList();
    }
}
