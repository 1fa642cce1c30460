package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Archives;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives that are made to use up time or memory cost only their authors a grade, also with a small heap. */
@Tag("ci")
class HostileArchivesTest {

    @TempDir
    private Path folder;

    @Test
    @Tag("weekly")
    void theRestOfTheClassIsGradedWithAHeapOf256Megabytes() throws Exception {
        Path in = folder.resolve("class");
        new Subjects().find("solution:versions").files().forEach(new OutputFolder(in.resolve("right"))::write);
        byte[] slow = Archives.gzip(Archives.tarWithGlobalFields(60_000, 19_000));
        byte[] zeros = Archives.gzip(new byte[60_000_000]);
        byte[] java = "a b;".repeat(240_000).getBytes(StandardCharsets.UTF_8);
        Map<String, byte[]> sources = new TreeMap<>();
        IntStream.range(0, 90).forEach(number -> sources.put(number + ".java", java));
        Files.write(in.resolve("header.tar.bz2"), Archives.bzip2(Archives.tarWithGlobalFields(150_000, 1)));
        Files.write(in.resolve("slow.7z"), Archives.sevenZip(Map.of("a.tgz", slow, "b.tgz", slow), null));
        Files.write(in.resolve("zeros.zip"), Archives.zip(Map.of("a.java.gz", zeros, "b.java.gz", zeros)));
        Files.write(in.resolve("sources.zip"), Archives.zip(sources));
        Files.write(Files.createDirectory(in.resolve("large")).resolve("a.zip"), new byte[99_000_000]);
        List<String> batch =
                List.of("batch", in.toString(), "--lab=versions", "--no-mutants", "--isolation=none", "--jobs=1");

        Process kit = new ProcessBuilder(KitProcess.command(List.of("-Xmx256m"), batch))
                .redirectErrorStream(true)
                .start();

        assertThat(kit.inputReader().lines()).contains("6 submissions: 1 graded, 5 UNREADABLE");
        assertThat(kit.waitFor()).isZero();
        assertThat(Table.cellsOf(folder.resolve("class-grades/grades.csv"), "name", "reason"))
                .map(List::toString)
                .anyMatch(row -> row.contains("slow.7z takes too long to unpack"));
    }
}
