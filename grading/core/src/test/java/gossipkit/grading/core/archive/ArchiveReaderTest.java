package gossipkit.grading.core.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.process.ImitatedSystem;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.submission.Archives;
import gossipkit.grading.core.submission.HandIn;
import gossipkit.grading.core.submission.Ungradable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class ArchiveReaderTest {

    private static final String GATE = HandIn.gate("int packed;");
    private static final Map<String, byte[]> FILES =
            Map.of("lab 7: seal/Gate.java", GATE.getBytes(UTF_8), "lab 7: seal/Abstract.pdf", new byte[2_000]);

    @TempDir
    private Path folder;

    private static byte[] packed(String name) throws IOException {
        return switch (name.substring(name.indexOf('.') + 1)) {
            case "jar", "ZIP", "rar" -> Archives.zip(FILES);
            case "7z" -> Archives.sevenZip(FILES, null);
            case "tar" -> Archives.tar(FILES);
            case "tar.gz" -> Archives.gzip(Archives.tar(FILES));
            case "tar.bz2", "tbz2" -> Archives.bzip2(Archives.tar(FILES));
            case "tar.xz", "txz" -> Archives.xz(Archives.tar(FILES));
            case "java.gz" -> Archives.gzip(GATE.getBytes(UTF_8));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private String reason(String name, byte[] archive) throws IOException {
        Ungradable why = new HandIn(folder).with(name, archive).refusal();
        assertThat(why.verdict()).isEqualTo(Verdict.UNREADABLE);
        return why.reason();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.jar",
                "a.ZIP",
                "a.rar",
                "a.7z",
                "a.tar",
                "a.tar.bz2",
                "a.tbz2",
                "a.tar.xz",
                "a.txz",
                "Gate.java.gz"
            })
    void eachKindIsReadByItsContentAloneAndInAFolder(String name) throws Exception {
        HandIn handIn = new HandIn(folder).with(name, packed(name));

        assertThat(handIn.read().files()).containsOnly(entry("Gate.java", GATE));
        assertThat(SubjectFinder.at(folder.resolve(name)).files()).containsOnly(entry("Gate.java", GATE));
    }

    @Test
    void theStreamsOfAParallelCompressorAreOneFile() throws Exception {
        byte[] tar = Archives.tar(FILES);
        ByteArrayOutputStream streams = new ByteArrayOutputStream();
        streams.write(Archives.bzip2(Arrays.copyOf(tar, 700)));
        streams.write(Archives.bzip2(Arrays.copyOfRange(tar, 700, tar.length)));

        assertThat(new HandIn(folder)
                        .with("a.tar.bz2", streams.toByteArray())
                        .read()
                        .files())
                .containsValue(GATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.jar", "a.7z", "a.tar.gz", "a.tar.bz2", "a.tar.xz"})
    void anUploadThatBrokeOffHasNoScore(String name) throws Exception {
        byte[] whole = packed(name);

        assertThat(reason(name, Arrays.copyOf(whole, whole.length / 2)))
                .isEqualTo(name + " in kim is damaged: pack your sources again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.jar", "a.7z", "a.tar.gz", "a.tar.bz2", "a.tar.xz"})
    void aChangedByteNeverChangesTheSource(String name) throws Exception {
        byte[] whole = packed(name);
        Random random = new Random(35);
        for (int run = 0; run < 40; run++) {
            byte[] changed = whole.clone();
            changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            try {
                assertThat(new HandIn(folder).with(name, changed).read().files())
                        .containsValue(GATE);
            } catch (Ungradable why) {
                assertThat(why.verdict()).as(why.reason()).isIn(Verdict.UNREADABLE, Verdict.NOT_FOUND);
            }
        }
    }

    @Test
    void aSevenZipWithAPasswordIsToldSo() throws Exception {
        assertThat(reason("a.7z", Archives.sevenZip(FILES, "secret"))).contains("has a password");
    }

    @Test
    void librariesInAZippedProjectDoNotCountAgainstTheLimit() throws Exception {
        byte[] library = new byte[UnpackLimit.BYTES_MAX / 10];
        Map<String, byte[]> project = new TreeMap<>(FILES);
        IntStream.range(0, 11).forEach(number -> project.put("lib/" + number + ".jar", library));

        assertThat(new HandIn(folder)
                        .with("a.zip", Archives.zip(project))
                        .read()
                        .files())
                .containsValue(GATE);
    }

    @Test
    void aRarIsToldWhatCanBeRead() throws Exception {
        assertThat(reason("a.rar", "Rar!\u001a\u0007".getBytes(UTF_8)))
                .isEqualTo("a.rar in kim is not a zip, jar, 7z or tar archive: hand in a zip");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.tar.xz", "a.tar.bz2"})
    void whatExpandsToTooMuchIsRefused(String name) throws Exception {
        byte[] zeros = new byte[1_000_000];
        byte[] stream = name.endsWith("xz") ? Archives.xz(zeros) : Archives.bzip2(zeros);
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        for (int count = 0; count < 5_000; count++) {
            bomb.write(stream);
        }

        assertThat(reason(name, bomb.toByteArray())).contains("holds more than 100 MB");
    }

    @Test
    void aSevenZipWhoseIndexExpandsToTooMuchIsRefusedUnopened() throws Exception {
        // One packed stream, one LZMA coder, and a size of 2,000,000,000 bytes.
        byte[] index = HexFormat.of().parseHex("17060001090000070b01000123030101055d001000000cf0009435770000");
        ByteBuffer archive = ByteBuffer.allocate(32 + index.length).order(ByteOrder.LITTLE_ENDIAN);
        archive.put(HexFormat.of().parseHex("377abcaf271c0004"))
                .putLong(20, index.length)
                .put(32, index);

        assertThat(reason("a.7z", archive.array())).contains("holds more than 100 MB");
    }

    @Test
    void anXzThatAsksForAHugeDictionaryIsRefused() throws Exception {
        ByteBuffer xz = ByteBuffer.wrap(packed("a.tar.xz")).order(ByteOrder.LITTLE_ENDIAN);
        // The header of the first block has the size of the dictionary in its fifth byte, and then its checksum.
        xz.put(16, (byte) 36);
        CRC32 checksum = new CRC32();
        checksum.update(xz.array(), 12, 8);
        xz.putInt(20, (int) checksum.getValue());

        assertThat(reason("a.tar.xz", xz.array())).contains("needs more than 100 MB of memory");
    }

    @Test
    void aTarWithAHugeHeaderIsRefusedAlsoInsideAZip() throws Exception {
        byte[] zip = Archives.zip(Map.of("b.tar", Archives.tarWithGlobalFields(100_000, 1)));

        assertThat(reason("a.zip", zip)).startsWith("a.zip/b.tar in kim has a header of more than 1 MB");
    }

    @Test
    void thousandsOfVeryLongNamesAreRefused() throws Exception {
        Map<String, byte[]> files = new TreeMap<>();
        IntStream.range(0, 4_500).forEach(number -> files.put(number + "n".repeat(900) + ".pdf", new byte[0]));

        assertThat(reason("a.zip", Archives.zip(files))).contains("too many long file names");
    }

    @Test
    void anArchiveThatUsesUpItsTimeEndsOnlyItsOwnSubmission() throws Exception {
        UnpackLimit limit = new UnpackLimit("kim");
        limit.spendTime(limit.timeLeft());
        byte[] slow = Archives.tarWithGlobalFields(60_000, 10_000);

        for (byte[] archive : List.of(slow, packed("a.tar"))) {
            assertThatThrownBy(() -> UnpackProcess.unpack("kim", "a.tar", archive, limit))
                    .isInstanceOf(UnpackException.class)
                    .hasMessageStartingWith("kim takes too long to unpack");
        }
        assertThat(new HandIn(folder).with("a.tar", packed("a.tar")).read().files())
                .containsValue(GATE);
    }

    @Test
    void fiveLevelsOfArchivesAreReadAndMoreAreToldSo() throws Exception {
        byte[] nested = Archives.zip(FILES);
        for (int level = 2; level <= 5; level++) {
            nested = Archives.zip(Map.of("inner.zip", nested));
        }
        new HandIn(folder).with("a.zip", nested);

        assertThat(SubjectFinder.at(folder.resolve("a.zip")).files()).containsValue(GATE);
        assertThat(reason("a.zip", Archives.zip(Map.of("inner.zip", nested)))).contains("nested too deep");
    }

    @ParameterizedTest
    @EnumSource
    @EnabledOnOs(OS.LINUX)
    void theTimeForUnpackingIsLimitedOnOtherSystemsToo(ImitatedSystem system) throws Exception {
        UnpackLimit limit = new UnpackLimit("kim");
        limit.spendTime(limit.timeLeft().minusMillis(500));
        byte[] slow = Archives.tarWithGlobalFields(60_000, 10_000);

        assertThatThrownBy(() -> new UnpackProcess(system.cpuTime()).unpackInChild("kim", "a.tar", slow, limit))
                .isInstanceOf(UnpackException.class)
                .hasMessageStartingWith("kim takes too long to unpack");
    }
}
