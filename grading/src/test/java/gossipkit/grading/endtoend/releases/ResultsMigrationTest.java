package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.ChecksummedJson;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.MarkRecord;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.batch.TestsGrade;
import gossipkit.grading.instructor.batch.TimedReport;
import gossipkit.grading.instructor.migration.ResultsMigration;
import gossipkit.grading.report.Schemas;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens each results folder that a release has recorded, without grading. */
@Tag("ci")
class ResultsMigrationTest {

    @TempDir
    private Path folder;

    /** @param lab a built-in lab that opens the folder, since a course's lab needs a process of its own */
    record Recorded(Release release, String zip, String results, String lab) {

        Path unpack(Path into) throws IOException {
            return release.unpack(zip, results, into).resolve(results);
        }

        List<String> migrate(Path out) {
            return ResultsMigration.run(
                    new RecordedFolder(out, new Backups()), Labs.of(lab), Work.CODE, Optional.empty());
        }
    }

    static Stream<Recorded> ofBuiltInLabs() {
        return Release.all()
                .flatMap(release -> Stream.of(
                        new Recorded(release, "batch.zip", "", "swim"),
                        new Recorded(release, "marks.zip", "moodle/results", "versions"),
                        new Recorded(release, "marks.zip", "canvas/results", "versions"),
                        new Recorded(release, "short-lab.zip", "results", "versions"),
                        new Recorded(release, "visible-check.zip", "results", "versions")))
                .filter(recorded -> Files.exists(recorded.release.file(recorded.zip)));
    }

    static Stream<Recorded> ofOlderFormats() {
        List<Release> ofTodaysFormat = Release.since("2.0.0").toList();
        return ofBuiltInLabs().filter(recorded -> !ofTodaysFormat.contains(recorded.release));
    }

    static Stream<Recorded> all() {
        Stream<Recorded> ofImportedLabs = Release.all()
                .flatMap(release -> Stream.of(
                        new Recorded(release, "imported.zip", "results", "swim"),
                        new Recorded(release, "tests-only.zip", "results", "swim"),
                        new Recorded(release, "clones.zip", "late", "swim"),
                        new Recorded(release, "clones.zip", "at-deadline", "swim")))
                .filter(recorded -> Files.exists(recorded.release.file(recorded.zip)));
        return Stream.concat(ofBuiltInLabs(), ofImportedLabs);
    }

    /** This kit cannot read the cached grades of the two formats of 1.0.0, and grades their submissions again. */
    static Stream<Recorded> withReadableGrades() {
        return Stream.concat(ofBuiltInLabs(), all().filter(recorded -> recorded.zip.equals("tests-only.zip")))
                .filter(recorded -> recorded.release.name().contains("."));
    }

    @ParameterizedTest
    @MethodSource("all")
    void aMigrationOnlyAddsRecordsAndASecondOneChangesNoByte(Recorded recorded) throws IOException {
        Path out = recorded.unpack(folder);
        Map<String, String> before = contents(out);

        recorded.migrate(out);
        Map<String, String> migrated = contents(out);
        recorded.migrate(out);

        boolean hadNumber = before.replace(ResultsFormat.FILE, migrated.get(ResultsFormat.FILE)) != null;
        before.remove("uploads.sha256");
        assertThat(migrated).containsAllEntriesOf(before).containsKey("terms/lab.txt");
        assertThat(ResultsFormat.isOutdated(out)).isFalse();
        assertThat(contents(out)).isEqualTo(migrated);
        assertThat(MarkRecord.read(out).orElseThrow().marks()).isNotEmpty();
        Schemas.assertValid(out.resolve(MarkRecord.FILE));
        Schemas.assertValid(out.resolve(ResultsFormat.FILE));
        assertThat(MarkExport.UPLOADS)
                .filteredOn(before::containsKey)
                .allMatch(new RecordedFolder(out, new Backups())::hasOwn);
        if (hadNumber) {
            migrated.remove(RecordedFolder.RECORD);
            assertThat(migrated)
                    .as("apart from its number and checksums, a folder of format 12")
                    .isEqualTo(before);
        } else if (before.containsKey(MarkExport.IMPORT)) {
            Schemas.assertValid(out.resolve("exports.json"));
        }
    }

    /** A folder in place of a record's temporary file stops the migration at that record. */
    @ParameterizedTest
    @MethodSource("ofOlderFormats")
    void theNextRunFinishesAMigrationThatStoppedAtAnyWrite(Recorded recorded) throws IOException {
        Path whole = recorded.unpack(folder.resolve("whole"));
        Map<String, String> before = contents(whole);
        List<String> warnings = recorded.migrate(whole);
        List<String> added = new ArrayList<>(contents(whole).keySet());
        added.removeAll(before.keySet());

        assertThat(added).isNotEmpty();
        for (String record : added) {
            Path out = recorded.unpack(Files.createTempDirectory(folder, "stopped"));
            Path temporary = out.resolve(record + OutputFolder.UNFINISHED);
            OutputFolder.writeFile(temporary.resolve("in-the-way"), "");
            assertThatThrownBy(() -> recorded.migrate(out)).hasMessageContaining(record.replaceAll(".*/", ""));
            assertThat(out.resolve(ResultsFormat.FILE)).as(record).doesNotExist();
            PathUtils.deleteDirectory(temporary);
            Files.writeString(temporary, "half writ");

            assertThat(recorded.migrate(out)).as(record).isEqualTo(warnings);
            assertThat(contents(out)).as(record).isEqualTo(contents(whole));
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void compareReadsAnOldFolderAndChangesNothing(Recorded recorded) throws IOException {
        Path old = recorded.unpack(folder.resolve("old"));
        if (recorded.zip.equals("batch.zip")) {
            // The record leaves out the reports of these copies.
            String report = TextFile.read(old.resolve("reports/ada.java/report.json"));
            Stream.of("ben", "cy")
                    .forEach(name ->
                            OutputFolder.writeFile(old.resolve("reports/" + name + ".java/report.json"), report));
        }
        Map<String, String> before = contents(old);
        Path migrated = folder.resolve("migrated");
        PathUtils.copyDirectory(old, migrated);
        recorded.migrate(migrated);

        assertThat(KitRun.of("compare", old, migrated).ending(0)).contains("no grade has changed");
        assertThat(contents(old)).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("withReadableGrades")
    void cachedGradesAreRead(Recorded recorded) throws IOException {
        Class<?> kind = recorded.zip.equals("tests-only.zip") ? TestsGrade.class : TimedReport.class;
        Map<String, Path> grades = CodeSources.filesIn(recorded.unpack(folder).resolve("kept"));
        grades.keySet().removeIf(name -> !name.endsWith(".json"));

        assertThat(grades)
                .isNotEmpty()
                .allSatisfy((name, file) -> assertThat(ChecksummedJson.read(name, TextFile.read(file), kind))
                        .isPresent());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aReadOnlyFolderIsRefusedWithAdvice() throws Exception {
        Path out = new Recorded(new Release("1.2.0"), "marks.zip", "moodle", "versions")
                .unpack(folder)
                .resolve("results");
        Files.delete(out.resolve(BatchLock.FILE));
        Map<String, String> before = contents(out);
        assertThat(out.toFile().setWritable(false, false)).isTrue();
        List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            // Without this capability, root heeds the permissions of files.
            command.addAll(List.of(Programs.require("setpriv").toString(), "--bounding-set=-dac_override"));
        }
        command.addAll(KitProcess.command(List.of(), List.of("batch", "moodle/submissions", "--out=moodle/results")));

        assertThat(new WorkingFolder(folder).run(2, command))
                .contains("Permission denied. Make moodle/results and its files writable, or name a writable copy");
        assertThat(contents(out)).isEqualTo(before);
    }

    /** The bytes of each file, one character for each. */
    private static Map<String, String> contents(Path out) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        for (Map.Entry<String, Path> file : CodeSources.filesIn(out).entrySet()) {
            contents.put(file.getKey(), Files.readString(file.getValue(), StandardCharsets.ISO_8859_1));
        }
        return contents;
    }
}
