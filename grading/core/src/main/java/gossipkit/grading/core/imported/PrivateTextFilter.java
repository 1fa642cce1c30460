package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.compiler.SourceMembers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Removes what learners must not get from a teacher's files: parts between {@link SolutionMarkers}, and comments. */
public final class PrivateTextFilter {

    private static final Pattern DOCUMENT_OR_BUILD_FILE =
            Pattern.compile("(?i).*\\.(md|txt|html?|rst|adoc|tex|xml|gradle|kts)|(.*/)?readme");

    private PrivateTextFilter() {}

    /** A document or build file without its marked parts. Any other file keeps its bytes. */
    public static byte[] of(String path, byte[] content) {
        String text = DOCUMENT_OR_BUILD_FILE.matcher(path).matches() ? TextFile.requireText(path, content) : "";
        return SolutionMarkers.in(path, text).isEmpty()
                ? content
                : SolutionMarkers.strip(path, text).getBytes(StandardCharsets.UTF_8);
    }

    /** Removes the comments of marked parts that have no visible code. Other markers stay, to be reported as leaks. */
    static String withoutMarkedComments(String path, String source, List<String> hiddenMembers) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (SolutionMarkers.Region region : SolutionMarkers.in(path, source)) {
            if (hasVisibleCode(region, new SourceMembers(path, source), hiddenMembers)) {
                continue;
            }
            text.append(source, copied, region.start())
                    .append(JavaLexer.withoutComments(source.substring(region.start(), region.end())));
            copied = region.end();
        }
        String rest = text + source.substring(copied);
        // If markers stood inside one long comment, the cut has changed the code. Then all comments go.
        return JavaLexer.tokens(rest).equals(JavaLexer.tokens(source)) ? rest : JavaLexer.withoutComments(source);
    }

    private static boolean hasVisibleCode(
            SolutionMarkers.Region region, SourceMembers source, List<String> hiddenMembers) {
        return source.tokens().entrySet().stream()
                .filter(member -> hiddenMembers.stream()
                        .noneMatch(name -> (member.getKey() + ".").startsWith(name.replaceAll("[#$]", ".") + ".")))
                .flatMap(member -> member.getValue().stream())
                .anyMatch(token -> region.start() <= token.start() && token.start() < region.end());
    }

    /** The solution's source with the starter's comments and layout if their code matches, or else without comments. */
    static String asInStarter(String source, String starterSource) {
        SourceMembers starter = new SourceMembers(starterSource);
        String shared = starter.without(starter.differingFrom(new SourceMembers(source)));
        return SourceNormalizer.ofJava(shared).equals(SourceNormalizer.ofJava(source))
                ? shared
                : JavaLexer.withoutComments(source);
    }
}
