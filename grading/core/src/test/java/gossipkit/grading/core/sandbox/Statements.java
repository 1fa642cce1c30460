package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A submission whose members run any one of some statements when they are asked to, loaded in both isolations. */
final class Statements implements AutoCloseable {

    private static final String IMPORTS = Stream.of(
                    "io",
                    "math",
                    "nio",
                    "text",
                    "util",
                    "util.concurrent",
                    "util.concurrent.atomic",
                    "util.concurrent.locks",
                    "util.function",
                    "util.stream")
            .map(name -> "import java." + name + ".*; ")
            .collect(Collectors.joining());

    private final List<String> statements;
    private final String source;
    private final IsolatedSubjects subjects = IsolatedSubjects.start();
    private final List<LoadedSubject> loaded;

    /** @param members fields, methods and classes that the statements use */
    Statements(String members, List<String> statements) throws Ungradable {
        this(JavaRelease.DEFAULT, members, statements);
    }

    Statements(JavaRelease release, String members, List<String> statements) throws Ungradable {
        this.statements = statements;
        String method = IntStream.range(0, statements.size())
                .mapToObj(number -> "case " + number + " -> { " + statements.get(number) + " }\n")
                .collect(Collectors.joining(
                        "",
                        "void run(int number) { try { switch (number) {\n",
                        "} } catch (Exception e) { throw new IllegalStateException(e); } }"));
        source = Sources.doNothingAnd(members + method)
                .replaceFirst("import ", IMPORTS + "$0")
                .replaceFirst("handleTimer\\(String (\\w+)\\) \\{", "$0 run(Integer.parseInt($1));");
        Subjects own = new Subjects();
        CompiledSubject compiled = own.compile(Swim.inJava(release, Sources.subject(source)));
        loaded = List.of(own.load(compiled), subjects.load(compiled));
    }

    List<LoadedSubject> inBothIsolations() {
        return loaded;
    }

    void run(MembershipProtocol member, String statement) {
        member.handleTimer(Integer.toString(statements.indexOf(statement)));
    }

    long lineOf(String statement) {
        return source.substring(0, source.indexOf("{ " + statement + " }"))
                .lines()
                .count();
    }

    @Override
    public void close() {
        loaded.forEach(LoadedSubject::close);
        subjects.close();
    }
}
