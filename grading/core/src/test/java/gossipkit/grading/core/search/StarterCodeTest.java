package gossipkit.grading.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StarterCodeTest {

    private static final KitFolder KIT = KitFolder.find();

    static Collection<Lab> labs() {
        return Labs.all();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void commentsLayoutAndThePackageAreNoWork(Lab lab) throws Ungradable {
        StarterCode starter = StarterCode.of(KIT, lab);

        assertThat(starter.matches(edited(lab, text -> text))).isTrue();
        assertThat(starter.matches(edited(
                        lab,
                        text -> "// by Ada\r\n"
                                + JavaLexer.withoutComments(text)
                                        .replaceFirst("package [\\w.]+;", "import java.util.*;")
                                        .replace("\n", "\r\n\t"))))
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void oneChangedStatementIsWork(Lab lab) throws Ungradable {
        SubjectSources begun = edited(lab, text -> text.replace("Exception(\"TODO 1", "Exception(\"later"));

        assertThat(StarterCode.of(KIT, lab).matches(begun)).isFalse();
    }

    @Test
    void theBonusMayBeMissing() throws Ungradable {
        Lab swim = Labs.of("swim");

        assertThat(StarterCode.of(KIT, swim).matches(edited(swim, text -> text).base()))
                .isTrue();
    }

    @Test
    void workInTheKitsOwnFolderIsNoStarter(@TempDir Path root) throws Ungradable {
        Lab lab = Labs.of("versions");
        KitFolder checkout = new KitFolder(root);
        SubjectSources begun = edited(lab, text -> text.replaceAll("throw new \\w+\\(\"TODO 4.*", "return null;"));
        begun.files().forEach(new OutputFolder(checkout.exercise(lab))::write);

        assertThat(StarterCode.of(checkout, lab).matches(begun)).isFalse();
    }

    private static SubjectSources edited(Lab lab, UnaryOperator<String> edit) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(new Subjects(KIT).starter(lab).sources().files());
        files.replaceAll((name, text) -> edit.apply(text));
        return new SubjectSources("edited", lab, files);
    }
}
