package gossipkit.grading.core.submission;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.StarterTodo;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A subject as its author wrote it: the Java files that are compiled.
 *
 * @param name as reports write it, see {@link LoadedSubject#name()}
 * @param lab what it is an answer to
 * @param files the text of each file, by file name; the name of one in a sub-package begins with its folder
 * @param selection where they were found, and what else was there; empty if they were not searched for
 */
public record SubjectSources(String name, Lab lab, SortedMap<String, String> files, Optional<FileSelection> selection) {

    /** Copies the files. */
    public SubjectSources {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Files that were not searched for. */
    public SubjectSources(String name, Lab lab, SortedMap<String, String> files) {
        this(name, lab, files, Optional.empty());
    }

    /** Whether there is a bonus, of whatever quality. */
    public boolean hasBonus() {
        return lab.bonus().map(part -> files.containsKey(part.file())).orElse(false);
    }

    /** The same without the bonus, and without the helpers that only the bonus uses. */
    public SubjectSources base() {
        return base(new SourceScanCache());
    }

    public SubjectSources base(SourceScanCache scans) {
        if (!hasBonus()) {
            return this;
        }
        String bonus = lab.bonus().orElseThrow().file();
        TreeMap<String, String> others = new TreeMap<>(files);
        others.remove(bonus);
        TypeIndex<String> helpers = new TypeIndex<>(lab);
        others.forEach((file, text) -> helpers.add(file, scans.outline(text)));
        Function<String, Collection<String>> uses = file -> helpers.filesUsedBy(files.getOrDefault(file, ""), scans);
        Set<String> ofBase = GraphSearch.from(List.of(lab.exercise().file()), uses);
        GraphSearch.from(List.of(bonus), uses).stream()
                .filter(file -> !ofBase.contains(file))
                .forEach(others::remove);
        return new SubjectSources(name, lab, others, selection);
    }

    /** A hash of its code. Comments and layout do not change it, so it cannot stand for a report that has line numbers. */
    public String codeHash() {
        return codeHash(new SourceScanCache());
    }

    public String codeHash(SourceScanCache scans) {
        SortedMap<String, String> code = new TreeMap<>(files);
        code.keySet().removeIf(file -> file.endsWith("package-info.java"));
        code.replaceAll((file, text) -> scans.normalised(text));
        return SourceNormalizer.hash(code);
    }

    /** Adds data files for {@code @CsvFileSource}. They become texts among the files, and so are hashed and sent too. */
    public SubjectSources withData(Map<String, byte[]> data) {
        SortedMap<String, String> all = new TreeMap<>(files);
        // The usual alphabet has the slash, and the hash of the code would take two of them for a comment.
        data.forEach((path, content) -> all.put(path, Base64.getUrlEncoder().encodeToString(content)));
        return new SubjectSources(name, lab, all, selection);
    }

    /** The data files, by their paths. */
    public SortedMap<String, byte[]> data() {
        SortedMap<String, byte[]> data = new TreeMap<>();
        files.keySet().stream()
                .filter(path -> !FileKinds.isJava(path))
                .forEach(path -> data.put(path, Base64.getUrlDecoder().decode(files.get(path))));
        return data;
    }

    /** The Java files alone. */
    public SubjectSources withoutData() {
        SortedMap<String, String> java = new TreeMap<>(files);
        java.keySet().removeIf(path -> !FileKinds.isJava(path));
        return new SubjectSources(name, lab, java, selection);
    }

    /** The folder above the {@code src/test} in a path, with a slash at the end; empty if there is none. */
    public static String projectOf(String path) {
        return path.substring(0, Math.max(0, ("/" + path).lastIndexOf("/src/test/")));
    }

    /** The same under another name. */
    public SubjectSources named(String another) {
        return new SubjectSources(another, lab, files, selection);
    }

    /** Whether a TODO of that task is left, in a comment or in an exception. */
    public boolean hasTodo(Item task) {
        return files.values().stream().anyMatch(source -> StarterTodo.isIn(source, task.task()));
    }
}
