package gossipkit.grading.core.base;

import java.util.List;
import java.util.stream.Stream;

/** An error in a source file. The file is empty and the line is 0 if they are unknown. */
public record SourceError(String file, int line, String text) {

    public static SourceError of(String text) {
        return new SourceError("", 0, text);
    }

    /** The first errors, and how many more there are. */
    public static List<SourceError> first(int count, List<SourceError> all) {
        Stream<SourceError> rest =
                all.size() > count ? Stream.of(of("... and " + (all.size() - count) + " more")) : Stream.empty();
        return Stream.concat(all.stream().limit(count), rest).toList();
    }

    @Override
    public String toString() {
        return file.isEmpty() ? text : file + (line > 0 ? ":" + line : "") + ": " + text;
    }
}
