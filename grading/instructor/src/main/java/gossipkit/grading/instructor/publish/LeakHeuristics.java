package gossipkit.grading.instructor.publish;

import com.sun.source.tree.MethodTree;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.io.FilenameUtils;

/**
 * The part of {@link LeakSearch} that finds content which is not a copy of private code, but looks private: a solution
 * marker, a name such as "answer key", or a class that only hidden tests use.
 */
final class LeakHeuristics {

    private static final Pattern ANSWER_KEY =
            Pattern.compile("(?i)(.*(answer.?key|(model|sample).?answers?|(marking|grading|teacher|instructor).?notes)"
                    + "|(hw|homework|lab|assignment|exercise|task|exam|quiz|readme)[-_. \\d]+(key|solutions?|marks|grades)"
                    + "|solutions?(?!\\.txt))\\.(md|txt|html?|pdf|docx?|odt|rst|adoc)");
    private static final Pattern HIDDEN = Pattern.compile("(?i)hidden|secret(?!ar)");
    private static final Pattern PLACEHOLDER = Pattern.compile("(?is)\\P{LD}*|.{0,40}\\b(todo|your|here)\\b.{0,40}");

    private final List<ImportedLabFile> sources;
    private final List<JavaDeclaration> reference;
    private final Set<String> privateWords;

    LeakHeuristics(List<ImportedLabFile> files) {
        sources = files.stream().filter(ImportedLabFile::isJava).toList();
        reference = sources.stream()
                .filter(file -> file.role() == FileRole.LEARNER)
                .flatMap(file -> JavaDeclaration.in(file.name(), file.text()).stream())
                .toList();
        privateWords = JavaLexer.words(sources.stream()
                .filter(file -> file.role() != FileRole.LEARNER && file.hasPrivatePart())
                .flatMap(file ->
                        file.text().lines().filter(line -> !file.visible().contains(line)))
                .toList());
    }

    /** Flags a name that suggests answers, unless public code or the reference reads the file as data. */
    Optional<Leak> inName(String path) {
        String name = FilenameUtils.getName(path);
        // Code may compute a number in the name, so only the rest is sought, as the end of a string literal.
        String nameEnd = name.replaceFirst(".*\\d", "") + "\"";
        boolean isKey = ANSWER_KEY.matcher(name).matches()
                && sources.stream()
                        .noneMatch(file ->
                                (file.role() == FileRole.LEARNER ? file.text() : file.visible()).contains(nameEnd));
        return isKey ? Optional.of(new Leak(0, "its name suggests answers or notes for staff")) : Optional.empty();
    }

    /** The first marked solution in the file, or else the first class that looks private. */
    Optional<Leak> in(String path, String text, boolean isOfStarter) {
        for (SolutionMarkers.Region region : SolutionMarkers.in(path, text)) {
            String marked = text.substring(region.start(), region.end());
            if (path.endsWith(".java") ? hasRealCode(marked, isOfStarter) : hasRealText(marked)) {
                String what = "a part that is marked as " + (region.isSolution() ? "a solution" : "hidden");
                return Optional.of(Leak.at(text, region.start(), what));
            }
        }
        List<JavaDeclaration> parts = path.endsWith(".java") ? JavaDeclaration.in(path, text) : List.of();
        boolean hasSeveral = parts.stream().filter(JavaDeclaration::isTopLevel).count() > 1;
        return parts.stream()
                .filter(type -> type.isTopLevel() && !isOfReference(type.name()))
                .flatMap(type -> suspicion(type, hasSeveral).map(what -> Leak.at(text, type.start(), what)).stream())
                .findFirst();
    }

    /** A starter may keep the markers around a stub, to show learners where to write. */
    private boolean hasRealCode(String marked, boolean isOfStarter) {
        List<String> tokens = JavaLexer.tokens(marked);
        boolean isStub = isOfStarter
                && (String.join(" ", tokens).matches("return (null|false|true|0|- 1|\"\") ;|throw [^;]*;")
                        || Collections.disjoint(tokens, List.of("if", "for", "while"))
                                && sources.stream()
                                        .filter(ImportedLabFile::hasPrivatePart)
                                        .allMatch(file ->
                                                Collections.indexOfSubList(JavaLexer.tokens(file.text()), tokens) < 0));
        return !tokens.isEmpty() && !isStub;
    }

    /** Whether there is more than a placeholder between the opening and the closing marker. */
    private static boolean hasRealText(String marked) {
        String inside = marked.startsWith("<!--")
                ? marked.replaceAll("\\A<!--.*?-->|<!--[^<]*-->\\z", "")
                : marked.replaceAll("\\A.*|\n\\h*[/#%-].*\\z", "");
        return !PLACEHOLDER.matcher(inside.strip()).matches();
    }

    private boolean isOfReference(String type) {
        return reference.stream().anyMatch(part -> part.owner().equals(type));
    }

    /** Why the class looks private. Release 1.4.0 could not hide a class that shares its file with a visible one. */
    private Optional<String> suspicion(JavaDeclaration type, boolean sharesFile) {
        if (!type.tests().isEmpty()) {
            return Optional.of("the tests " + type.name() + ", which look hidden")
                    .filter(any -> sharesFile && type.tests().stream().allMatch(test -> isLabelledHidden(type, test)));
        } else if (looksLikeSolution(type)) {
            return Optional.of(type.name() + ", which looks like a model solution");
        }
        return Optional.of(type.name() + ", which only hidden tests use")
                .filter(any -> sharesFile && isUsedOnlyByHiddenTests(type));
    }

    /** The words "hidden" and "secret" are ignored if the reference's names have them too. */
    private boolean isLabelledHidden(JavaDeclaration type, MethodTree test) {
        return HIDDEN.matcher(type.name() + test.getName() + test.getModifiers())
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .anyMatch(word -> reference.stream()
                        .noneMatch(part -> part.name().toLowerCase(Locale.ROOT).contains(word)));
    }

    private boolean looksLikeSolution(JavaDeclaration type) {
        String plainName = type.name().replaceAll("Reference|Oracle|Solution|Correct|Teacher|Staff|Instructor|_", "");
        return type.hasLogic()
                && reference.stream().noneMatch(part -> part.text().contains(type.name()))
                && reference.stream()
                        .anyMatch(part -> part.owner().equals(plainName)
                                && part.isMethod()
                                && part.hasLogic()
                                && type.names().contains(part.name()));
    }

    private boolean isUsedOnlyByHiddenTests(JavaDeclaration type) {
        List<String> others = sources.stream()
                .map(file -> switch (file.role()) {
                    case TESTS -> file.visible().replace(type.text(), "");
                    case PRIVATE -> "";
                    default -> file.text();
                })
                .toList();
        return privateWords.contains(type.name()) && !JavaLexer.words(others).contains(type.name());
    }
}
