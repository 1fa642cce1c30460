package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.PitMutation;
import gossipkit.grading.mutation.Survivor;
import java.util.function.UnaryOperator;

/** A survivor's file, line and change, in one line for a CI job. {@code escape} applies to all text that is no code. */
record SurvivorText(UnaryOperator<String> escape) {

    private static final int PART_CHARS_MAX = 500;

    String of(MutantResult written, Difference difference) {
        return words(difference.file() + ":" + difference.firstLine()) + ", "
                + difference
                        .onlyReplacedLine()
                        .map(line -> becomes(line, difference.replacement()) + ", ")
                        .orElse("")
                + code(written.mutant().argument()) + ": "
                + words(written.mutant().title());
    }

    String of(Survivor survivor) {
        PitMutation mutation = survivor.mutation();
        return words(mutation.file() + ":" + mutation.line()) + ", "
                + survivor.changedLine()
                        .map(line -> becomes(mutation.source(), line))
                        .orElseGet(() -> words(survivor.description()))
                + (survivor.target().isReference()
                        ? ". PIT"
                        : ". PIT, variant " + words(survivor.target().sources().name()))
                + (mutation.isOpen() ? "" : ", not tested") + ": "
                + (survivor.isNoticed() ? words(survivor.evidence()) : code(mutation.entry()));
    }

    private String words(String text) {
        return escape.apply(Harmless.line(text, PART_CHARS_MAX));
    }

    private static String becomes(String before, String after) {
        return code(before) + " becomes " + code(after);
    }

    private static String code(String text) {
        String line = Harmless.line(text, PART_CHARS_MAX);
        String fence = "`";
        while (line.contains(fence)) {
            fence += "`";
        }
        return line.contains("`") ? fence + " " + line + " " + fence : fence + line + fence;
    }
}
