package post;

import static org.junit.jupiter.api.Assertions.*;
import static post.Weights.check;

import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.aggregator.*;
import org.junit.jupiter.params.converter.*;
import org.junit.jupiter.params.provider.*;

@DisplayNameGeneration(DisplayNameGenerator.IndicativeSentences.class)
@TestClassOrder(ClassOrderer.Random.class)
@TestMethodOrder(MethodOrderer.Random.class)
@org.junit.jupiter.api.parallel.Execution(org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT)
class BasicsTest implements Contract {
    static class Door implements AutoCloseable { public void close() {} }

    @AutoClose Door door = new Door();
    @RegisterExtension static BeforeEachCallback stores = context -> context.getStore(ExtensionContext.Namespace.GLOBAL).put("kilos", 3);

    BasicsTest(TestInfo info) {}

    @Test @DisplayName("a name: [1]") @Tag("fast") void named(TestReporter reporter) { reporter.publishEntry("kilos", "1"); check(1); }
    @Test void grouped() { assertAll(() -> check(1), () -> check(3)); }
    @Test void throwing() { assertThrowsExactly(IllegalArgumentException.class, () -> { check(2); throw new IllegalArgumentException(); }); }
    @Test void assuming() { Assumptions.assumeTrue(door != null); Assumptions.assumingThat(true, () -> check(2)); }
    @Test @Timeout(value = 9, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) void timeout() { assertTimeoutPreemptively(java.time.Duration.ofSeconds(9), () -> check(3)); }
    @RepeatedTest(value = 3, failureThreshold = 1) void threshold(RepetitionInfo info) { check(info.getCurrentRepetition()); }
    @Test @org.junit.jupiter.api.parallel.ResourceLock("scale") void locked() { check(1); }
    @Test @ExtendWith(Resolver.class) void resolved(int kilos) { check(kilos); }
    @Test @ExtendWith(Forgiving.class) void handled() { check(1); throw new IllegalStateException(); }
    @Test @ExtendWith(Intercepting.class) void intercepted() { check(7); }

    static class Resolver implements ParameterResolver {
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) { return context.getTestMethod().isPresent(); }
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) { return context.getStore(ExtensionContext.Namespace.GLOBAL).get("kilos"); }
    }

    static class Forgiving implements TestExecutionExceptionHandler, TestWatcher {
        public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
            if (!(thrown instanceof IllegalStateException)) { throw thrown; }
        }
    }

    static class Intercepting implements InvocationInterceptor {
        public void interceptTestMethod(Invocation<Void> test, ReflectiveInvocationContext<java.lang.reflect.Method> method, ExtensionContext context) throws Throwable {
            check(2);
            test.proceed();
        }
    }
}
