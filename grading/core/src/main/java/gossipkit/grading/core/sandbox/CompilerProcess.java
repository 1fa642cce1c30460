package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabClassStub;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledChecks;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import gossipkit.grading.remote.wire.TooMuch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Compiles submissions in a {@link CompilerHost}; one that hangs or dies is replaced for the next submission. */
final class CompilerProcess implements AutoCloseable {

    /** As many submissions as there are; a single one is stopped by the limit. */
    private static final Duration LIFE = Duration.ofDays(1);

    private final List<String> command;
    private ChildProcess child;
    private Duration timeLimit;

    /** @param command starts a {@link CompilerHost} */
    CompilerProcess(List<String> command) {
        this.command = List.copyOf(command);
    }

    /**
     * The class files of a submission. The bonus is asked for apart: it may be too much for the compiler, or for a
     * frame, without any harm to the base.
     *
     * @throws Ungradable if the base does not compile, uses something forbidden, has no usable class of a lab, or is
     *     too much for the compiler
     */
    CompiledSubject compile(SubjectSources sources) throws Ungradable {
        CompiledSubject base = compile(CompilerHost.BASE, sources.base());
        return base.with(Bonus.in(sources).then(all -> compile(CompilerHost.BONUS, all)));
    }

    private CompiledSubject compile(int kind, SubjectSources sources) throws Ungradable {
        CompiledSubject compiled = exchange(kind, sources, answer -> {
            CompiledChecks checks =
                    (CompiledChecks) Codec.of(CompiledChecks.class).read(answer);
            List<String> remarks = Lists.read(answer, Decoder::text);
            return new CompiledSubject(sources.name(), sources.lab(), answer.text(), answer.classes())
                    .with(checks)
                    .withRemarks(remarks);
        });
        // Once more here: the process that said so has seen the submission.
        Subjects.requireAllowed(compiled);
        return compiled;
    }

    /**
     * The class files of tests.
     *
     * @throws Ungradable if they cannot be checked, or are too much for the compiler
     */
    CompiledTests compileTests(SubjectSources sources) throws Ungradable {
        CompiledTests compiled = exchange(
                CompilerHost.TESTS,
                sources,
                answer -> new CompiledTests(
                        sources.name(),
                        Lists.readAll(answer, UngradedCode.class),
                        Lists.read(answer, Decoder::text),
                        answer.classes()));
        OwnTestsCompiler.requireAllowed(compiled, sources.lab());
        return compiled;
    }

    /** A death is the submission's fault only if the compiler can compile a correct class, and then dies again. */
    private <T> T exchange(int kind, SubjectSources sources, Decoder.Reader<T> compiled) throws Ungradable {
        try {
            return exchangeOnce(kind, sources, compiled);
        } catch (IOException died) {
            Optional<String> limit = endDeadCompiler();
            requireWorkingCompiler(sources);
            if (limit.isPresent()) {
                throw new Ungradable(Verdict.NOT_COMPILED, sources.name(), limit.get());
            }
        }
        try {
            return exchangeOnce(kind, sources, compiled);
        } catch (IOException diedAgain) {
            throw new Ungradable(
                    Verdict.NOT_COMPILED, sources.name(), endDeadCompiler().orElse("javac crashed"));
        }
    }

    private void requireWorkingCompiler(SubjectSources sources) throws Ungradable {
        String problem;
        try {
            exchangeOnce(CompilerHost.BASE, LabClassStub.subject(sources.lab()), Decoder::takeRest);
            return;
        } catch (IOException died) {
            problem = endDeadCompiler().isPresent()
                    ? "it ran out of time or memory"
                    : "its process ended without an answer";
        } catch (Ungradable refused) {
            problem = refused.reason();
        }
        throw LabClassStub.failed(sources, problem);
    }

    private <T> T exchangeOnce(int kind, SubjectSources sources, Decoder.Reader<T> compiled)
            throws IOException, Ungradable {
        Duration wanted = LabKind.of(sources.lab()).timeToCompile();
        if (child == null || !wanted.equals(timeLimit)) {
            close();
            timeLimit = wanted;
            child = new ChildProcess(command, timeLimit, LIFE);
        }
        try {
            Decoder answer = child.exchange(request(kind, sources));
            if (answer.u8() == CompilerHost.REFUSED) {
                throw new Ungradable(Verdict.values()[answer.u8()], sources.name(), answer.text());
            }
            return compiled.read(answer);
        } catch (TooMuch e) {
            throw new Ungradable(Verdict.NOT_COMPILED, sources.name(), "the sources are too large");
        }
    }

    private static Encoder request(int kind, SubjectSources sources) {
        Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
        request.u8(kind);
        request.text(sources.name());
        request.text(sources.lab().id());
        request.text(sources.lab().java().name());
        sources.files().forEach((name, text) -> {
            request.text(name);
            request.text(text);
        });
        return request;
    }

    /** Returns the limit that it has broken, in words; empty if it crashed. */
    private Optional<String> endDeadCompiler() {
        Optional<String> limit = Optional.empty();
        if (child.wasTooSlow() && !child.wasIdle()) {
            limit = Optional.of(
                    "javac did not finish within " + timeLimit.toSeconds() + " s: is a type or constant endless?");
        } else if (child.ranOutOfMemory()) {
            limit = Optional.of("javac ran out of memory: a constant or a type grows without bound");
        }
        close();
        return limit;
    }

    @Override
    public void close() {
        if (child != null) {
            child.close();
            child = null;
        }
    }
}
