package gossipkit.grading.endtoend.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The compiler does not read {@code META-INF/services}, so a renamed type would lose its providers without a word. */
class ServiceFilesTest {

    static List<Path> serviceFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> modules = Files.walk(Checkout.KIT.root(), 2)) {
            for (Path module : modules.filter(Files::isDirectory).sorted().toList()) {
                files.addAll(filesIn(module.resolve("src/main/resources/META-INF/services")));
            }
        }
        return files;
    }

    @ParameterizedTest
    @MethodSource("serviceFiles")
    void aServiceFileNamesATypeAndListsItsImplementations(Path file) throws IOException, ClassNotFoundException {
        Class<?> service = Class.forName(file.getFileName().toString());

        assertThat(Files.readAllLines(file))
                .isNotEmpty()
                .allSatisfy(provider -> assertThat(Class.forName(provider)).isAssignableTo(service));
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}
