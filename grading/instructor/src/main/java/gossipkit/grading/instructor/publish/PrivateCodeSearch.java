package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.instructor.cohort.Fingerprinting;
import gossipkit.grading.instructor.cohort.Prints;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The part of {@link LeakSearch} that finds copies of the reference, of hidden tests and of private classes. */
final class PrivateCodeSearch {

    /** A shorter method body may match by chance, unless it has a distinctive literal. */
    private static final int TOKENS_MIN = 16;

    /** From this length on, a body is recognised even if the fields and methods that it uses have other names. */
    private static final int LONG_TOKENS_MIN = 30;

    /** Edited copies are recognised only for methods with this many hashed fragments, about ten lines. */
    private static final int PRINTS_MIN = 14;

    private static final int SIMILARITY_PERCENT_MIN = 80;
    /** A number of two or more digits that is no power of ten, or a string of eight or more characters. */
    private static final Pattern DISTINCTIVE_LITERAL = Pattern.compile("(?!10*\\D?$)\\d{2,}.*|\".{8,}\"");

    private final Map<CodePassage, String> soughtEverywhere = new LinkedHashMap<>();
    private final Map<CodePassage, String> soughtOutsideJava = new LinkedHashMap<>();
    private final Map<Prints, String> soughtEdited = new LinkedHashMap<>();
    private final List<CodePassage.Reading> published = new ArrayList<>();
    private final List<CodePassage.Reading> visibleTests = new ArrayList<>();
    private final List<JavaDeclaration> starter = new ArrayList<>();
    private final Fingerprinting fingerprinting;

    PrivateCodeSearch(List<ImportedLabFile> files) {
        List<String> given = new ArrayList<>();
        for (ImportedLabFile file : files) {
            if (file.isPublished()) {
                published.addAll(CodePassage.readings(file.visible()));
                given.add(file.visible());
            }
            if (file.isJava() && file.place() == ImportedLabFile.Place.STARTER) {
                starter.addAll(JavaDeclaration.in(file.name(), file.text()));
            } else if (file.isJava() && file.role() == FileRole.TESTS) {
                visibleTests.add(CodePassage.read(file.visible()));
            }
        }
        List<ImportedLabFile> secret = files.stream()
                .filter(file -> file.isJava() && file.hasPrivatePart())
                .toList();
        secret.forEach(file -> given.addAll(starterClassesOf(file)));
        fingerprinting = new Fingerprinting(given);
        secret.forEach(this::addPrivateCodeOf);
    }

    private List<String> starterClassesOf(ImportedLabFile file) {
        List<String> types = SourceOutline.of(file.name(), file.text()).types();
        return starter.stream()
                .filter(type -> type.isTopLevel() && types.contains(type.name()))
                .map(JavaDeclaration::text)
                .toList();
    }

    /** Adds the file's private tests, methods and marked regions to the search, unless learners have them anyway. */
    private void addPrivateCodeOf(ImportedLabFile file) {
        List<JavaDeclaration> parts = JavaDeclaration.in(file.name(), file.text());
        List<CodePassage.Reading> publicCode = new ArrayList<>(published);
        publicCode.add(CodePassage.read(file.visible()));
        boolean isOfTests = file.role() != FileRole.LEARNER
                && parts.stream().anyMatch(part -> !part.tests().isEmpty());
        if (isOfTests) {
            parts.stream()
                    .filter(part -> part.isTopLevel() && !part.tests().isEmpty() && file.role() == FileRole.PRIVATE)
                    .forEach(type -> seek(
                            soughtEverywhere,
                            new CodePassage(type.body(), Set.of()),
                            "the hidden tests " + type.name(),
                            publicCode));
            // Hidden tests often repeat visible ones, and their helpers.
            publicCode.addAll(visibleTests);
        }
        starterClassesOf(file).forEach(type -> publicCode.add(CodePassage.read(type)));
        Set<String> names =
                parts.stream().flatMap(part -> part.names().stream()).collect(Collectors.toSet());
        for (JavaDeclaration method :
                parts.stream().filter(JavaDeclaration::isMethod).toList()) {
            String name = method.owner() + "." + method.name();
            if (isOfTests && !method.tests().isEmpty()) {
                addTest(method, "the hidden test " + name, publicCode);
            } else if (method.hasLogic()) {
                addLogic(
                        method,
                        names,
                        (file.role() == FileRole.LEARNER ? "the reference's " : "the private ") + name,
                        publicCode);
                Prints prints = fingerprinting.of(List.of(method.body()));
                if (!isOfTests && file.visible().isEmpty() && prints.count() >= PRINTS_MIN) {
                    soughtEdited.put(prints, "code that is nearly the same as " + name);
                }
            }
        }
        for (SolutionMarkers.Region region : SolutionMarkers.in(file.path(), file.text())) {
            CodePassage marked = new CodePassage(file.text().substring(region.start(), region.end()), Set.of());
            if (marked.tokens().size() >= TOKENS_MIN) {
                seek(soughtOutsideJava, marked, "code that is marked in " + file.name(), publicCode);
            }
        }
    }

    /** Adds the passage to {@code sought}, unless the public code has it too. */
    private void seek(
            Map<CodePassage, String> sought, CodePassage passage, String what, List<CodePassage.Reading> publicCode) {
        if (passage.lineIn(publicCode).isEmpty()) {
            sought.putIfAbsent(passage, "a copy of " + what);
        }
    }

    private void addTest(JavaDeclaration test, String what, List<CodePassage.Reading> publicCode) {
        Set<String> variables = new HashSet<>(test.names());
        // A test may be named like the method that it calls.
        variables.remove(test.name());
        CodePassage body = new CodePassage(test.body(), variables);
        seek(soughtEverywhere, isDistinctive(body) ? body : new CodePassage(test.text(), Set.of()), what, publicCode);
    }

    private void addLogic(
            JavaDeclaration method, Set<String> namesOfFile, String what, List<CodePassage.Reading> publicCode) {
        CodePassage body = new CodePassage(method.body(), method.names());
        if (body.tokens().size() >= LONG_TOKENS_MIN) {
            seek(soughtEverywhere, new CodePassage(body.tokens(), namesOfFile), what, publicCode);
        } else if (isDistinctive(body)) {
            seek(soughtEverywhere, body, what, publicCode);
        } else {
            String fromName = method.text().substring(Math.max(0, method.text().indexOf(method.name() + "(")));
            seek(soughtOutsideJava, new CodePassage(fromName, Set.of()), what, publicCode);
        }
    }

    private static boolean isDistinctive(CodePassage body) {
        return body.tokens().size() >= TOKENS_MIN
                || body.tokens().stream().anyMatch(DISTINCTIVE_LITERAL.asMatchPredicate());
    }

    Optional<Leak> in(String path, String text) {
        List<CodePassage.Reading> readings = CodePassage.readings(text);
        return findCopy(soughtEverywhere, readings)
                .or(() -> path.endsWith(".java") ? findEditedCopy(path, text) : findCopy(soughtOutsideJava, readings));
    }

    private static Optional<Leak> findCopy(Map<CodePassage, String> sought, List<CodePassage.Reading> readings) {
        return sought.entrySet().stream()
                .flatMap(one -> one.getKey().lineIn(readings).map(line -> new Leak(line, one.getValue())).stream())
                .findFirst();
    }

    private Optional<Leak> findEditedCopy(String path, String text) {
        for (JavaDeclaration part :
                soughtEdited.isEmpty() ? List.<JavaDeclaration>of() : JavaDeclaration.in(path, text)) {
            Prints prints = fingerprinting.of(List.of(part.body()));
            for (Map.Entry<Prints, String> one : soughtEdited.entrySet()) {
                if (part.isMethod() && one.getKey().percentOfBoth(prints) >= SIMILARITY_PERCENT_MIN) {
                    return Optional.of(Leak.at(text, part.start(), one.getValue()));
                }
            }
        }
        return Optional.empty();
    }
}
