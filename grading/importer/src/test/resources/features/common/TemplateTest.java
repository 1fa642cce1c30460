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

@ClassTemplate
@ExtendWith(TemplateTest.Provider.class)
class TemplateTest {
    int kilos;

    @Test void classtemplate() { check(kilos); }
    @TestTemplate @ExtendWith(Once.class) void testtemplate() { check(kilos + 1); }

    static class Provider implements ClassTemplateInvocationContextProvider {
        public boolean supportsClassTemplate(ExtensionContext context) { return true; }

        public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(ExtensionContext context) {
            return Stream.of(1, 2).map(kilos -> new ClassTemplateInvocationContext() {
                public List<Extension> getAdditionalExtensions() {
                    return List.of((TestInstancePostProcessor) (test, any) -> ((TemplateTest) test).kilos = kilos);
                }
            });
        }
    }

    static class Once implements TestTemplateInvocationContextProvider {
        public boolean supportsTestTemplate(ExtensionContext context) { return true; }

        public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
            return Stream.of(new TestTemplateInvocationContext() {});
        }
    }
}
