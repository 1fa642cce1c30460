package gossipkit.grading.core.compiler;

import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import gossipkit.grading.remote.host.AsItIs;
import java.util.concurrent.CompletableFuture;

/**
 * Runs javac, which recurses over the syntax tree. On an ordinary stack, the depth that it reaches depends on which of
 * its methods the JIT compiler has met. So the stack is large enough for a fixed depth in any state.
 */
final class DeepStack {

    /** Several times what javac reaches on its own stack. */
    private static final int DEPTH_MAX = 10_000;

    private static final long STACK_BYTES = 128L << 20;

    private DeepStack() {}

    /** Returns what the work returns, and throws what it throws. */
    static <T, E extends Exception> T call(Work<T, E> work) throws E {
        return AsItIs.resultOf(CompletableFuture.supplyAsync(
                work::runUnchecked, task -> new Thread(null, task, "javac", STACK_BYTES).start()));
    }

    interface Work<T, E extends Exception> {
        T run() throws E;

        private T runUnchecked() {
            try {
                return run();
            } catch (Exception e) {
                throw AsItIs.thrown(e);
            }
        }
    }

    /** @throws StackOverflowError if the tree is deeper than the stack is meant for */
    static void requireRoomFor(Tree tree) {
        new TreeScanner<Void, Integer>() {
            @Override
            public Void scan(Tree node, Integer depth) {
                if (depth > DEPTH_MAX) {
                    throw new StackOverflowError();
                }
                return super.scan(node, depth + 1);
            }
        }.scan(tree, 0);
    }
}
