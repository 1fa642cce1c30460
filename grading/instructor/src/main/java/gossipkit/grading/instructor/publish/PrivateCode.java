package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.imported.Markers;
import gossipkit.grading.core.imported.Role;
import gossipkit.grading.core.submission.Outline;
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
final class PrivateCode {

    /** A shorter method body may match by chance, unless it has a distinctive literal. */
    private static final int TOKENS_MIN = 16;

    /** From this length on, a body is recognised even if the fields and methods that it uses have other names. */
    private static final int LONG_TOKENS_MIN = 30;

    /** Edited copies are recognised only for methods with this many fingerprints, about ten lines. */
    private static final int PRINTS_MIN = 14;

    private static final int PERCENT_MIN = 80;
    private static final Pattern TELLING_LITERAL = Pattern.compile("(?!10*\\D?$)\\d{2,}.*|\".{8,}\"");

    private final Map<Passage, String> anywhere = new LinkedHashMap<>();
    private final Map<Passage, String> inPages = new LinkedHashMap<>();
    private final Map<Prints, String> edited = new LinkedHashMap<>();
    private final List<Passage.Reading> published = new ArrayList<>();
    private final List<Passage.Reading> visibleTests = new ArrayList<>();
    private final List<Declaration> starter = new ArrayList<>();
    private final Fingerprinting fingerprinting;

    PrivateCode(List<LabFile> files) {
        List<String> given = new ArrayList<>();
        for (LabFile file : files) {
            if (file.isPublished()) {
                published.addAll(Passage.readings(file.visible()));
                given.add(file.visible());
            }
            if (file.isJava() && file.place() == LabFile.Place.STARTER) {
                starter.addAll(Declaration.in(file.text()));
            } else if (file.isJava() && file.role() == Role.TESTS) {
                visibleTests.add(Passage.read(file.visible()));
            }
        }
        List<LabFile> secret = files.stream()
                .filter(file -> file.isJava() && file.hasPrivatePart())
                .toList();
        secret.forEach(file -> given.addAll(scaffoldingOf(file)));
        fingerprinting = new Fingerprinting(given);
        secret.forEach(this::add);
    }

    /** The starter's own versions of the classes of that file. */
    private List<String> scaffoldingOf(LabFile file) {
        List<String> types = Outline.of(file.text()).types();
        return starter.stream()
                .filter(type -> type.isTopLevel() && types.contains(type.name()))
                .map(Declaration::text)
                .toList();
    }

    private void add(LabFile file) {
        List<Declaration> parts = Declaration.in(file.text());
        List<Passage.Reading> known = new ArrayList<>(published);
        known.add(Passage.read(file.visible()));
        boolean isOfTests = file.role() != Role.LEARNER
                && parts.stream().anyMatch(part -> !part.tests().isEmpty());
        if (isOfTests) {
            parts.stream()
                    .filter(part -> part.isTopLevel() && !part.tests().isEmpty() && file.role() == Role.PRIVATE)
                    .forEach(type -> add(
                            anywhere, new Passage(type.body(), Set.of()), "the hidden tests " + type.name(), known));
            // Hidden tests often repeat visible ones, and their helpers.
            known.addAll(visibleTests);
        }
        scaffoldingOf(file).forEach(type -> known.add(Passage.read(type)));
        Set<String> names =
                parts.stream().flatMap(part -> part.names().stream()).collect(Collectors.toSet());
        for (Declaration method : parts.stream().filter(Declaration::isMethod).toList()) {
            String name = method.owner() + "." + method.name();
            if (isOfTests && !method.tests().isEmpty()) {
                addTest(method, "the hidden test " + name, known);
            } else if (method.hasLogic()) {
                addLogic(
                        method,
                        names,
                        (file.role() == Role.LEARNER ? "the reference's " : "the private ") + name,
                        known);
                Prints prints = fingerprinting.of(List.of(method.body()));
                if (!isOfTests && file.visible().isEmpty() && prints.count() >= PRINTS_MIN) {
                    edited.put(prints, "code that is nearly the same as " + name);
                }
            }
        }
        for (Markers.Region region : Markers.in(file.path(), file.text())) {
            Passage marked = new Passage(file.text().substring(region.start(), region.end()), Set.of());
            if (marked.tokens().size() >= TOKENS_MIN) {
                add(inPages, marked, "code that is marked in " + file.name(), known);
            }
        }
    }

    private void add(Map<Passage, String> sought, Passage passage, String what, List<Passage.Reading> known) {
        if (passage.lineIn(known).isEmpty()) {
            sought.putIfAbsent(passage, "a copy of " + what);
        }
    }

    private void addTest(Declaration test, String what, List<Passage.Reading> known) {
        Set<String> variables = new HashSet<>(test.names());
        // A test may be named like the method that it calls.
        variables.remove(test.name());
        Passage body = new Passage(test.body(), variables);
        add(anywhere, isTelling(body) ? body : new Passage(test.text(), Set.of()), what, known);
    }

    private void addLogic(Declaration method, Set<String> namesOfFile, String what, List<Passage.Reading> known) {
        Passage body = new Passage(method.body(), method.names());
        if (body.tokens().size() >= LONG_TOKENS_MIN) {
            add(anywhere, new Passage(body.tokens(), namesOfFile), what, known);
        } else if (isTelling(body)) {
            add(anywhere, body, what, known);
        } else {
            String fromName = method.text().substring(Math.max(0, method.text().indexOf(method.name() + "(")));
            add(inPages, new Passage(fromName, Set.of()), what, known);
        }
    }

    private static boolean isTelling(Passage body) {
        return body.tokens().size() >= TOKENS_MIN
                || body.tokens().stream().anyMatch(TELLING_LITERAL.asMatchPredicate());
    }

    Optional<Leak> in(String path, String text) {
        List<Passage.Reading> readings = Passage.readings(text);
        return copy(anywhere, readings).or(() -> path.endsWith(".java") ? editedCopy(text) : copy(inPages, readings));
    }

    private static Optional<Leak> copy(Map<Passage, String> sought, List<Passage.Reading> readings) {
        return sought.entrySet().stream()
                .flatMap(one -> one.getKey().lineIn(readings).map(line -> new Leak(line, one.getValue())).stream())
                .findFirst();
    }

    private Optional<Leak> editedCopy(String text) {
        for (Declaration part : edited.isEmpty() ? List.<Declaration>of() : Declaration.in(text)) {
            Prints prints = fingerprinting.of(List.of(part.body()));
            for (Map.Entry<Prints, String> one : edited.entrySet()) {
                if (part.isMethod() && one.getKey().percentOfBoth(prints) >= PERCENT_MIN) {
                    return Optional.of(Leak.at(text, part.start(), one.getValue()));
                }
            }
        }
        return Optional.empty();
    }
}
