package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.compiler.SourceMembers.Member;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a learner's tests that never use this lab's classes, such as tests of another lab in the same file. It follows
 * names in the sources, since such tests do not compile here. A misjudged test still runs, after the others.
 */
final class UnrelatedTestFinder {

    /** A member of a class, or the declaration of a top-level class without its members. */
    private record Code(SourceText file, Member member) {}

    private final Map<Code, Set<String>> wordsByCode = new HashMap<>();
    private final Map<String, List<Code>> reachedBy = new HashMap<>();
    private final Set<Code> mentioningLabClasses = new HashSet<>();
    private final Map<SourceText, List<Integer>> lineEnds = new HashMap<>();

    UnrelatedTestFinder(SubjectSources sources) {
        sources.files().forEach((path, text) -> add(new SourceText(path, text), namesOfLab(sources, text)));
    }

    /** A file that imports the static members of the lab's class, or inherits them, need not name that class again. */
    private static Set<String> namesOfLab(SubjectSources sources, String text) {
        Set<String> names = SubjectPackage.usableByTests(sources.lab()).stream()
                .map(ClassFiles::simpleName)
                .collect(Collectors.toSet());
        String any = names.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        if (Pattern.compile("(import\\s+static|extends|implements)[\\w.\\s]{0,200}\\b(" + any + ")\\b")
                .matcher(text)
                .find()) {
            sources.lab().project().declarations().values().stream()
                    .map(ClassFiles::parse)
                    .forEach(type -> {
                        names.add(type.name.replaceFirst(".*[/$]", ""));
                        type.methods.forEach(method -> names.add(method.name));
                        type.fields.forEach(field -> names.add(field.name));
                    });
        }
        return names;
    }

    private void add(SourceText file, Set<String> namesOfLab) {
        String text = file.getCharContent(true);
        lineEnds.put(
                file,
                IntStream.range(0, text.length())
                        .filter(at -> text.charAt(at) == '\n')
                        .boxed()
                        .toList());
        List<Member> members = new SourceMembers(file).declarations();
        Set<String> fields = members.stream()
                .filter(member -> member.body().isEmpty())
                .map(member -> ClassFiles.simpleName(member.name()))
                .collect(Collectors.toSet());
        for (Member member : members) {
            Code code = new Code(file, member);
            wordsByCode.put(
                    code,
                    JavaLexer.words(List.of(
                            text.substring(member.span().start(), member.span().end()))));
            if (!Collections.disjoint(namesOfLab, wordsByCode.get(code))) {
                mentioningLabClasses.add(code);
            }
            namesLeadingTo(code, fields)
                    .forEach(name -> reachedBy
                            .computeIfAbsent(name, first -> new ArrayList<>())
                            .add(code));
        }
    }

    /** The names that lead to this code. A fixture or constructor is reached by its class and the fields it sets. */
    private Stream<String> namesLeadingTo(Code code, Set<String> fields) {
        String name = code.member().name();
        if (code.member().test().isPresent()) {
            return Stream.empty();
        } else if (!code.member().isImplicit()) {
            return Stream.of(ClassFiles.simpleName(name));
        }
        return Stream.concat(
                wordsByCode.get(code).stream().filter(fields::contains),
                Stream.of(ClassFiles.simpleName(name), ClassFiles.simpleName(ClassFiles.packageName(name))));
    }

    /**
     * The unrelated tests as {@code Class.method}, and the lines that only they need as {@code File.java:17}. Empty if
     * no test uses the lab's classes: then the report must say what is wrong with them.
     */
    List<String> testsAndPlaces() {
        Set<Code> usingLab = GraphSearch.leadingTo(mentioningLabClasses, wordsByCode.keySet(), this::referencedFrom);
        // The key is true for the tests that use the lab, and false for the unrelated ones.
        Map<Boolean, List<Code>> tests = wordsByCode.keySet().stream()
                .filter(code -> code.member().test().isPresent())
                .collect(Collectors.partitioningBy(usingLab::contains));
        Set<SourceText> whollyUnrelatedFiles =
                tests.get(false).stream().map(Code::file).collect(Collectors.toSet());
        tests.get(true).forEach(test -> whollyUnrelatedFiles.remove(test.file()));
        Set<Code> unrelated = GraphSearch.from(tests.get(false), this::referencedFrom);
        wordsByCode.keySet().stream()
                .filter(code -> whollyUnrelatedFiles.contains(code.file()))
                .forEach(unrelated::add);

        Set<String> names = unrelated.stream().flatMap(this::testNameAndLines).collect(Collectors.toSet());
        GraphSearch.from(tests.get(true), this::referencedFrom).stream()
                .flatMap(this::testNameAndLines)
                .forEach(names::remove);
        return tests.get(true).isEmpty() ? List.of() : List.copyOf(names);
    }

    private List<Code> referencedFrom(Code code) {
        return wordsByCode.get(code).stream()
                .flatMap(word -> reachedBy.getOrDefault(word, List.of()).stream())
                .toList();
    }

    private Stream<String> testNameAndLines(Code code) {
        String file = code.file().fileName().replaceFirst(".*/", "");
        Stream<String> places = IntStream.rangeClosed(
                        lineOf(code, code.member().span().start()),
                        lineOf(code, code.member().span().end() - 1))
                .mapToObj(line -> file + ":" + line);
        return Stream.concat(code.member().test().stream(), places);
    }

    private int lineOf(Code code, int position) {
        // For a position that is no line end, the search returns -(earlier line ends + 1): the negated line number.
        return Math.abs(Collections.binarySearch(lineEnds.get(code.file()), position));
    }
}
