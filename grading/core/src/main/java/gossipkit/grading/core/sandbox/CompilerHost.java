package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledChecks;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.EOFException;
import java.io.IOException;
import java.util.TreeMap;

/**
 * A process that compiles one submission after another, and refuses what is forbidden. Nothing of a submission runs in
 * it, but javac itself can be made to loop, or to take all memory.
 */
final class CompilerHost {

    /** The first byte of a request: what to compile. */
    static final int BASE = 0;
    /** A base again, with the bonus. */
    static final int BONUS = 1;
    /** Somebody's tests. */
    static final int TESTS = 2;

    static final int COMPILED = 0;
    static final int REFUSED = 1;

    private static final int REASON_CHARS_MAX = 10_000;

    private final Subjects subjects = new Subjects();
    private final OwnTestsCompiler tests = new OwnTestsCompiler();
    private final Frames frames = Frames.ofStandardStreams();
    private final Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);

    private CompilerHost() {}

    /** Serves the grader at the other end of the standard streams. */
    public static void main(String[] arguments) throws IOException {
        CompilerHost host = new CompilerHost();
        try {
            while (true) {
                host.answer(host.frames.receive());
            }
        } catch (EOFException e) {
            // The grader has no more submissions.
        }
    }

    private void answer(Decoder request) throws IOException {
        int kind = request.u8();
        String name = request.text();
        Lab lab = Labs.defaults(request.text()).with(JavaRelease.valueOf(request.text()));
        TreeMap<String, String> files = new TreeMap<>();
        while (request.hasMore()) {
            files.put(request.text(), request.text());
        }
        answer.clear();
        try {
            SubjectSources sources = new SubjectSources(name, lab, files);
            switch (kind) {
                case BASE -> write(base(sources));
                case BONUS -> write(bonus(sources));
                default -> write(tests.compile(sources));
            }
        } catch (Ungradable why) {
            answer.clear();
            answer.u8(REFUSED);
            answer.u8(why.verdict().ordinal());
            answer.text(Harmless.block(why.reason(), REASON_CHARS_MAX));
        }
        frames.send(answer);
    }

    /** Loads it as well, to see whether it can be used: that runs nothing of it. */
    private CompiledSubject base(SubjectSources sources) throws Ungradable {
        CompiledSubject compiled = subjects.compile(sources);
        subjects.load(compiled);
        return compiled;
    }

    private CompiledSubject bonus(SubjectSources sources) throws Ungradable {
        CompiledSubject compiled = subjects.compileTogether(sources);
        subjects.loadBonus(compiled);
        return compiled;
    }

    private void write(CompiledTests compiled) {
        answer.u8(COMPILED);
        Lists.write(answer, compiled.leftOut(), Codec.of(UngradedCode.class)::write);
        Lists.write(answer, compiled.unrelated(), Encoder::text);
        answer.classes(compiled.classes());
    }

    private void write(CompiledSubject compiled) {
        answer.u8(COMPILED);
        Codec.of(CompiledChecks.class).write(answer, compiled.checks());
        Lists.write(answer, compiled.remarks(), Encoder::text);
        answer.text(compiled.packageName());
        answer.classes(compiled.classes());
    }
}
