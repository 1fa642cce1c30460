package gossipkit.grading.compat;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites Java source of the first release for {@code kit upgrade}. Source for this release stays unchanged. */
public final class LegacySourceRewriter {

    /** Each old name of a type or package, followed by the new one. The first that matches counts. */
    private static final List<List<String>> NAMES = List.of(
            List.of("gossipkit.swim.Address", "gossipkit.net.Address"),
            List.of("gossipkit.tests.harness.FalseFirst", "gossipkit.tests.FalseFirst"),
            List.of("gossipkit.tests.harness", "gossipkit.tests.swim.harness"),
            List.of("gossipkit.tests.hidden", "gossipkit.tests.swim.hidden"),
            List.of("gossipkit.tests.items", "gossipkit.tests.swim"),
            List.of("gossipkit.tests.bonus", "gossipkit.tests.swim"));

    /** Comments and literals. Possessive, so that a long one needs no deep stack. */
    private static final String NOT_CODE =
            "//.*|(?s:/\\*.*?\\*/|\"\"\".*?\"\"\")|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'";

    private static final String UNQUALIFIED = "(?<![\\w.])";

    private String text;

    private LegacySourceRewriter(String text) {
        this.text = text;
    }

    /** Only replaces the names of types and packages, so the text may also be a single name or a diff. */
    public static String renamed(String text) {
        String renamed = text;
        for (List<String> names : NAMES) {
            renamed = renamed.replaceAll("\\b" + Pattern.quote(names.get(0)) + "\\b", names.get(1));
        }
        return renamed;
    }

    static String upgraded(String java) {
        LegacySourceRewriter source = new LegacySourceRewriter(renamed(java));
        source.importAddress();
        if (source.has("gossipkit\\.tests\\.(Rule|Item)\\b|@Checks\\(\\s*Item\\.")) {
            source.replaceRulesAndItems();
            source.replaceUsesOfSimulator();
        }
        source.replaceInvariants();
        return source.text;
    }

    private void importAddress() {
        if (has(UNQUALIFIED + "Address\\b") && !has("import [\\w.]+\\.Address;|import gossipkit\\.net\\.\\*;")) {
            text = text.replaceFirst("import gossipkit\\.swim\\.\\*;(\\R?)", "import gossipkit.net.Address;$1$0");
        }
    }

    /** Replaces constants of the old enums {@code Rule} and {@code Item} with their string ids from lab.yaml. */
    private void replaceRulesAndItems() {
        String imported = "import static gossipkit\\.tests\\.(Rule|Item)\\.(\\w+|\\*);";
        List<MatchResult> constants =
                Pattern.compile(imported).matcher(text).results().toList();
        text = text.replaceAll("(" + imported + "|import gossipkit\\.tests\\.(Rule|Item);)\\R?", "");
        for (MatchResult constant : constants) {
            String any = constant.group(1).equals("Rule") ? "[A-Z][0-9]" : "(?<=@Checks\\()[A-Z_]+";
            String name = constant.group(2).equals("*") ? any : constant.group(2);
            replaceInCode(UNQUALIFIED + name + "\\b", LegacySourceRewriter::idLiteral);
        }
        replaceInCode(
                UNQUALIFIED + "(?:gossipkit\\.tests\\.)?(?:Rule|Item)\\.[A-Z][A-Z0-9_]+\\b",
                constant -> idLiteral(constant.substring(constant.lastIndexOf('.') + 1)));
        replaceInCode(UNQUALIFIED + "(?:gossipkit\\.tests\\.)?Rule\\b(?!\\.)", type -> "String");
    }

    /** The simulator serves all labs, so a check gets SWIM's settings and changes from other types. */
    private void replaceUsesOfSimulator() {
        Pattern.compile("\\bSimulationSettings\\s+(\\w+)")
                .matcher(text)
                .results()
                .map(declared -> declared.group(1))
                .forEach(name -> replaceInCode(
                        UNQUALIFIED + name + "\\.config\\(\\)",
                        call -> "gossipkit.sim.Simulation.configOf(" + name + ")"));
        if (has("\\.sent\\(\\)|\\bTraceEvent\\.(Sent|Called|Crashed)\\b")) {
            // An event names its member by a String, which compiles beside a MemberId but never equals one.
            replaceInCode("(?<=\\.(?:from|member)\\(\\))\\.equals\\(", call -> ".toString().equals(\"\" + ");
        }
        // No event is a Change, so a filter by class would compile and find nothing.
        replaceInCode(
                UNQUALIFIED + "TraceEvent\\.Changed\\b(?!\\.class)", type -> "gossipkit.tests.swim.harness.Change");
    }

    private static String idLiteral(String constant) {
        return '"' + (constant.matches("[A-Z][0-9]") ? constant : constant.toLowerCase(Locale.ROOT)) + '"';
    }

    /** {@code Invariant} and {@code Step} without a type argument are about SWIM. */
    private void replaceInvariants() {
        if (has("\\b(Invariant|Step)\\s*<")) {
            return;
        }
        if (has("import gossipkit\\.sim\\.(Invariant|\\*);") && has(UNQUALIFIED + "Invariant\\b")) {
            replaceInCode(UNQUALIFIED + "Invariant\\b", type -> "SwimInvariant");
            String step = "import gossipkit.sim.SwimInvariant.Step;";
            text = text.replace("import gossipkit.sim.Invariant;", "import gossipkit.sim.SwimInvariant;")
                    .replace("import gossipkit.sim.Step;", step);
            if (!has("import [\\w.]+\\.Step;") && has(UNQUALIFIED + "Step\\b")) {
                text = text.replaceFirst("import gossipkit\\.sim\\.\\*;(\\R?)", "$0" + step + "$1");
            }
        } else if (has("import gossipkit\\.sim\\.Step;") && has("\\bStep(\\.Call\\b|\\s+\\w|[,>])")) {
            replaceStepOfHarness();
        }
    }

    /** The old type {@code Step} becomes the harness's {@code SwimStep} in a check, else {@code SwimInvariant.Step}. */
    private void replaceStepOfHarness() {
        if (!has("gossipkit\\.tests\\.")) {
            text = text.replace("import gossipkit.sim.Step;", "import gossipkit.sim.SwimInvariant.Step;");
            return;
        }
        for (String call : List.of("Tick", "Message", "Timer", "Leave")) {
            String comparison = "(\\w+)\\.call\\(\\) %s Step\\.Call\\." + call.toUpperCase(Locale.ROOT) + "\\b";
            text = text.replaceAll(comparison.formatted("=="), "$1.is" + call + "()")
                    .replaceAll(comparison.formatted("!="), "!$1.is" + call + "()");
        }
        replaceInCode(UNQUALIFIED + "Step\\b", type -> "SwimStep");
        text = text.replace("import gossipkit.sim.Step;", "import gossipkit.tests.swim.harness.SwimStep;");
    }

    private boolean has(String regex) {
        String code = text.replaceAll(NOT_CODE, " ");
        return Pattern.compile(regex).matcher(code).find();
    }

    private void replaceInCode(String regex, Function<String, String> replacement) {
        text = Pattern.compile(NOT_CODE + "|(" + regex + ")")
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? match.group() : replacement.apply(match.group())));
    }
}
