package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.remote.testrunner.DataFileClass;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/** Makes each {@code @CsvFileSource} of a learner's tests read a {@link DataFileClass}, so that JUnit opens no real file. */
final class CsvSourceRewriter {

    private static final String CSV_SOURCE = "Lorg/junit/jupiter/params/provider/CsvFileSource";

    private final SubjectSources sources;
    private final Map<String, byte[]> learnerData;
    private final Map<String, byte[]> givenData;
    private final SortedMap<String, byte[]> classes = new TreeMap<>();

    private CsvSourceRewriter(SubjectSources sources) {
        this.sources = sources;
        this.learnerData = sources.data();
        this.givenData = sources.lab().project().checkFiles(false);
    }

    /** Adds each data file that the tests name to their classes. */
    static CompiledTests addedTo(CompiledTests tests, SubjectSources sources) {
        CsvSourceRewriter files = new CsvSourceRewriter(sources);
        tests.classes().forEach((name, bytes) -> files.classes.put(name, ClassFiles.edited(bytes, files::redirect)));
        return tests.with(files.classes);
    }

    private void redirect(ClassNode type) {
        Stream.concat(
                        Stream.ofNullable(type.visibleAnnotations),
                        type.methods.stream().flatMap(method -> Stream.ofNullable(method.visibleAnnotations)))
                .flatMap(List::stream)
                .forEach(annotation -> redirect(annotation, type));
    }

    /** Also handles {@code @CsvFileSources}, which holds repeats. Keeps JUnit's order: resources first, then files. */
    private void redirect(AnnotationNode source, ClassNode type) {
        if (source.desc.equals(CSV_SOURCE + "s;")) {
            ((List<?>) source.values.get(1)).forEach(one -> redirect((AnnotationNode) one, type));
        } else if (source.desc.equals(CSV_SOURCE + ";") && source.values != null) {
            String project = sources.files().keySet().stream()
                    .filter(path -> ("/" + path).endsWith("/" + type.sourceFile))
                    .map(SubjectSources::projectOf)
                    .findFirst()
                    .orElse("");
            String folder = type.name.substring(0, type.name.lastIndexOf('/') + 1);
            List<String> names = new ArrayList<>();
            for (String name : remove(source, "resources")) {
                names.add(embed(name, project + "src/test/resources/" + (name.startsWith("/") ? "" : folder) + name));
            }
            remove(source, "files").forEach(name -> names.add(embed(name, project + name)));
            source.values.addAll(List.of("resources", names));
        }
    }

    /** Removes an attribute that lists file names, and returns them. ASM keeps keys and values in one list, in turn. */
    private static List<String> remove(AnnotationNode source, String key) {
        for (int index = 0; index < source.values.size(); index += 2) {
            if (source.values.get(index).equals(key)) {
                source.values.remove(index);
                return ((List<?>) source.values.remove(index))
                        .stream().map(String::valueOf).toList();
            }
        }
        return List.of();
    }

    /** Adds a data file to the classes, and returns its new name. A missing file keeps its name, for the message. */
    private String embed(String name, String path) {
        return bestMatch(learnerData, path)
                .or(() -> bestMatch(givenData, path))
                .map(content -> DataFileClass.add(content, classes))
                .orElse(name);
    }

    /** Uploads may lose their folders, so any file of that name matches. The longest common path suffix wins. */
    private static Optional<byte[]> bestMatch(Map<String, byte[]> files, String wanted) {
        return files.keySet().stream()
                .filter(path -> commonSuffixLength(path, wanted) > 0)
                .min(Comparator.comparingLong((String path) -> -commonSuffixLength(path, wanted))
                        .thenComparingInt(String::length))
                .map(files::get);
    }

    /** Counts equal names at the end. {@code wanted} may have backslashes, doubled slashes and {@code ./} in it. */
    private static long commonSuffixLength(String path, String wanted) {
        String[] one = path.split("/");
        String[] other = wanted.split("[/\\\\](\\.?[/\\\\])*+");
        return IntStream.rangeClosed(1, Math.min(one.length, other.length))
                .takeWhile(back -> one[one.length - back].equals(other[other.length - back]))
                .count();
    }
}
