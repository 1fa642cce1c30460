package gossipkit.grading.instructor.publish;

import gossipkit.grading.importer.building.BuildTool;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps the scripts of Maven's and Gradle's wrappers working, whichever system the teacher and the learners have. */
final class WrapperScripts {

    /** By the path of each script, git's name for the line ends that its shell needs. */
    private static final SortedMap<String, String> LINE_ENDS = new TreeMap<>();

    static {
        for (BuildTool tool : BuildTool.values()) {
            LINE_ENDS.putAll(Map.of(tool.wrapper(), "lf", tool.windowsWrapper(), "crlf"));
        }
    }

    private WrapperScripts() {}

    /** Any other file keeps its bytes. */
    static byte[] withLineEnds(String path, byte[] content) {
        if (!LINE_ENDS.containsKey(path)) {
            return content;
        }
        return new String(content, StandardCharsets.ISO_8859_1)
                .replaceAll("\r?\n", LINE_ENDS.get(path).equals("lf") ? "\n" : "\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    static boolean areAmong(Set<String> paths) {
        return !Collections.disjoint(LINE_ENDS.keySet(), paths);
    }

    /** The lines of a {@code .gitattributes}. They cover both tools, since an update may add a lab with the other. */
    static String attributes() {
        return LINE_ENDS.keySet().stream()
                .map(script -> "/" + script + " text eol=" + LINE_ENDS.get(script) + "\n")
                .collect(Collectors.joining());
    }
}
