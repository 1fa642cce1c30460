package gossipkit.grading.core.submission;

import gossipkit.grading.core.compiler.LocalMember;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Sources of small subjects. */
public final class Sources {

    /** A folder with a subject in it that answers every call and does nothing. */
    public static final Path DO_NOTHING = Checkout.path("mutants/trivial/swim/do-nothing");

    private Sources() {}

    public static String doNothing() {
        try {
            return Files.readString(DO_NOTHING.resolve(Swim.FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The subject that does nothing, but for this. */
    public static String doNothingBut(String instead, String of) {
        String text = doNothing();
        if (!text.contains(of)) {
            throw new IllegalArgumentException("no such text in the subject: " + of);
        }
        return text.replace(of, instead);
    }

    /** The subject that does nothing, with more members of its class. */
    public static String doNothingAnd(String members) {
        String text = doNothing();
        return text.substring(0, text.lastIndexOf('}')) + members + "\n}\n";
    }

    /** The class loader of a member in this process. */
    public static ClassLoader loaderOf(Object member) {
        return ((LocalMember) Proxy.getInvocationHandler(member))
                .object()
                .getClass()
                .getClassLoader();
    }

    public static SubjectSources subject(String protocol) {
        return Swim.sources("subject", Map.of(Swim.FILE, protocol));
    }
}
