package gossipkit.grading.subject;

import gossipkit.grading.lab.Lab;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A subject as its author wrote it: the Java files of one folder.
 *
 * @param name as reports write it, see {@link LoadedSubject#name()}
 * @param lab what it is an answer to
 * @param files the text of each file, by file name
 */
public record SubjectSources(String name, Lab lab, SortedMap<String, String> files) {

    /** Copies the files. */
    public SubjectSources {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** Whether there is a bonus, of whatever quality. */
    public boolean hasBonus() {
        return lab.bonus().map(part -> files.containsKey(part.file())).orElse(false);
    }

    /** The same without the bonus. */
    public SubjectSources base() {
        return lab.bonus().map(part -> without(part.file())).orElse(this);
    }

    /** The same without that file. */
    public SubjectSources without(String file) {
        TreeMap<String, String> others = new TreeMap<>(files);
        others.remove(file);
        return new SubjectSources(name, lab, others);
    }

    /** The same under another name. */
    public SubjectSources named(String another) {
        return new SubjectSources(another, lab, files);
    }
}
