package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.purity.Violation;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Compiles a subject against the JDK and the vocabulary alone. */
public final class SubjectCompiler {

    public static final String AVAILABLE = "the JDK and the types of the lab";

    private static final int VIOLATIONS_SHOWN = 10;

    private final Javac javac;

    public SubjectCompiler() {
        this(ToolProvider.getSystemJavaCompiler());
    }

    /** @param compiler null where Java comes without one */
    public SubjectCompiler(JavaCompiler compiler) {
        this.javac = new Javac(compiler, "-g", "-parameters");
    }

    /**
     * The class files of a subject.
     *
     * @throws Ungradable if it does not compile, lies in the wrong package, or there is no working compiler here
     */
    public CompiledSubject compile(SubjectSources sources) throws Ungradable {
        CompilerMessages messages = new CompilerMessages(AVAILABLE, sources.lab());
        try {
            return compileOnce(sources, messages);
        } catch (Ungradable why) {
            if (why.verdict() == Verdict.NOT_COMPILED) {
                requireWorkingCompiler(sources, !messages.isEmpty());
            }
            if (messages.isEmpty()) {
                throw why;
            }
            Stream.of(JavaRelease.values())
                    .filter(newer -> newer.compareTo(sources.lab().java()) > 0)
                    .filter(newer -> compilesFor(newer, sources))
                    .findFirst()
                    .ifPresent(messages::blame);
            throw new Ungradable(why.verdict(), sources.name(), messages.shown());
        }
    }

    private boolean compilesFor(JavaRelease release, SubjectSources sources) {
        SubjectSources same = new SubjectSources(sources.name(), sources.lab().with(release), sources.files());
        try {
            compileOnce(same, new CompilerMessages(AVAILABLE, same.lab()));
            return true;
        } catch (Ungradable neither) {
            return false;
        }
    }

    /** It takes over a second to cut all tests that the stand-in does not fit, and they cannot explain errors in own files. */
    private void requireWorkingCompiler(SubjectSources sources, boolean errorsInOwnFiles) throws Ungradable {
        SubjectSources standIn = LabClassStub.subject(sources.lab());
        CompilerMessages messages = new CompilerMessages(AVAILABLE, sources.lab());
        try {
            if (errorsInOwnFiles) {
                LabKind.of(sources.lab()).compileAlone(javac, standIn, messages);
            } else {
                compileOnce(standIn, messages);
            }
        } catch (Ungradable why) {
            throw LabClassStub.failed(sources, why.reason());
        }
    }

    private CompiledSubject compileOnce(SubjectSources sources, CompilerMessages messages) throws Ungradable {
        return LabKind.of(sources.lab()).compile(javac, sources, messages);
    }

    /** The first violations, a line each. */
    public static List<SourceError> listed(List<Violation> violations, Function<Violation, String> text) {
        return SourceError.first(
                VIOLATIONS_SHOWN,
                violations.stream()
                        .map(one -> new SourceError(one.file(), one.line(), text.apply(one)))
                        .toList());
    }
}
