package gossipkit.grading.core.search;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;

/**
 * A Java file in a submission. Its text is read when it is needed: most files of a large project never are.
 *
 * @param path where it is in the submission; an archive on the way counts as a folder
 * @param depth how many nested archives enclose it
 */
record SourceFile(String path, SourceTree tree, int depth, SourceOutline outline) {

    String name() {
        return path.substring(folder().length());
    }

    /** The folder of the file: empty, or ending with a slash. */
    String folder() {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    String text() throws IOException, Ungradable {
        return TextFile.decode(tree.read(path, Limits.SOURCE_FILE_BYTES));
    }

    boolean declares(String type) {
        return outline.declares(type);
    }

    String codeHash() {
        return outline.codeHash();
    }
}
