package gossipkit.grading.remote.files;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Replaces JUnit's {@code TempDir}, which cannot create a {@code File} in the in-memory {@link CheckFiles}. */
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MemoryTempDir.Injection.class)
public @interface MemoryTempDir {

    /** Gives each annotated field and parameter a new folder. */
    final class Injection implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

        @Override
        public void beforeAll(ExtensionContext context) throws IllegalAccessException {
            injectFolders(context.getRequiredTestClass(), null);
        }

        @Override
        public void beforeEach(ExtensionContext context) throws IllegalAccessException {
            for (Object test : context.getRequiredTestInstances().getAllInstances()) {
                injectFolders(test.getClass(), test);
            }
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(MemoryTempDir.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return newFolder(parameter.getParameter().getType());
        }

        /** @param test null for the static fields */
        private static void injectFolders(Class<?> type, Object test) throws IllegalAccessException {
            for (Field field : AnnotationSupport.findAnnotatedFields(type, MemoryTempDir.class)) {
                if (Modifier.isStatic(field.getModifiers()) == (test == null)) {
                    field.setAccessible(true);
                    field.set(test, newFolder(field.getType()));
                }
            }
        }

        private static Object newFolder(Class<?> type) {
            try {
                File folder = PathCalls.junitFolder(null);
                return type == File.class ? folder : folder.toPath();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
