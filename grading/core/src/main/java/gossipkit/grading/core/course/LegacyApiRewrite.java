package gossipkit.grading.core.course;

import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;

/**
 * Rewrites uses of the 1.1.0 API in a course's checks, where a later release reused the name and so no adapter is
 * possible. Only javac knows the types, so code is rewritten only where it causes an error. Lines keep their numbers.
 */
enum LegacyApiRewrite {
    // Each has a pattern for javac's message, a pattern for the old code, and the replacement.
    NEW_MOVE(LegacyApiRewrite.MOVE + " is abstract", "^new(\\s+[\\w.]*Move)\\b", "$1.of"),
    MOVE_CONSTRUCTOR(LegacyApiRewrite.MOVE + " is abstract", "^([\\w.]*Move\\s*::\\s*)new\\b", "$1of"),
    PAYLOAD_NUMBER("(?s)method payload\\(.*" + LegacyApiRewrite.MOVE, "\\bpayload$", "payloadNumber"),
    SIMPLER_STEP("List<gossipkit\\.tests\\.\\w+\\.model\\.Step>", "\\bsimpler\\b", "halved");

    private static final String MOVE = "gossipkit\\.tests\\.\\w+\\.(history|harness)\\.Move\\b";

    private final Pattern message;
    private final Pattern code;
    private final String replacement;

    LegacyApiRewrite(String message, String code, String replacement) {
        this.message = Pattern.compile(message);
        this.code = Pattern.compile(code);
        this.replacement = replacement;
    }

    /** The source, with each old use rewritten that one of the errors points at. */
    static String replaceAll(String source, List<? extends Diagnostic<?>> errors) {
        NavigableMap<Integer, Edit> edits = new TreeMap<>();
        for (Diagnostic<?> error : errors) {
            Stream.of(values())
                    .flatMap(form -> form.edits(source, error))
                    .forEach(edit -> edits.put(edit.start(), edit));
        }
        StringBuilder text = new StringBuilder(source);
        edits.descendingMap().values().forEach(edit -> text.replace(edit.start(), edit.end(), edit.text()));
        return text.toString();
    }

    private Stream<Edit> edits(String source, Diagnostic<?> error) {
        int start = (int) error.getStartPosition();
        int end = (int) error.getEndPosition();
        if (start < 0
                || end < start
                || !message.matcher(error.getMessage(Locale.ROOT)).find()) {
            return Stream.empty();
        }
        // The PAYLOAD_NUMBER error ends at the old name. Others may end earlier, so search to the next semicolon.
        int limit = this == PAYLOAD_NUMBER ? end : Math.max(end, source.indexOf(';', end));
        return code.matcher(source)
                .region(start, limit)
                .results()
                .map(found -> new Edit(
                        found.start(), found.end(), code.matcher(found.group()).replaceFirst(replacement)));
    }

    private record Edit(int start, int end, String text) {}
}
