package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** In a course with Java 25: each hostile submission that the gate must refuse, and those that use new APIs. */
@Tag("ci")
class HostileJava25Test extends HostileCorpus {
    @Override
    JavaRelease release() {
        return JavaRelease.JAVA_25;
    }

    @Override
    boolean includes(Entry entry) {
        return entry.verdicts().contains(Verdict.FORBIDDEN);
    }

    @Override
    Stream<Entry> entries() throws IOException {
        return Stream.concat(super.entries(), Entry.in(Entry.FOLDER.resolveSibling("hostile-25")).stream());
    }

    /** The sandbox behind the gate does not depend on the release. */
    @Override
    Stream<Entry> refusedEntries() {
        return Stream.empty();
    }

    @Override
    IsolatedSubjects start(Path folder) {
        return IsolatedSubjects.start();
    }
}
