package gossipkit.tests.purity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.opentest4j.AssertionFailedError;

/** Scans this JDK and the test libraries for state in which a learner's test could keep answers between runs. */
class StaticStateTest {
    private final AllowedTypes allowed = AllowedTypes.inTests("gossipkit.swim", List.of());
    private final StaticStateScan scan = new StaticStateScan(allowed);

    @Test
    void theScanFindsACacheAndNothingInAPlainValue() {
        assertThat(scan.fieldsOf("java/util/Currency")).contains("Currency.instances");
        assertThat(scan.fieldsOf("java/util/Optional")).isEmpty();
    }

    @Test
    void eachAllowedTypeWithStaticStateIsListed() throws IOException, URISyntaxException {
        List<String> tolerated = Files.readAllLines(
                Path.of(getClass().getResource("tolerated-state.txt").toURI()));
        Map<String, List<String>> typesByField = new TreeMap<>();
        List<String> types = allowedTypes();
        for (String type : types) {
            if (!Gate.hasStaticState(type)) {
                scan.fieldsOf(type).stream()
                        .filter(field -> !tolerated.contains(field))
                        .forEach(field -> typesByField
                                .computeIfAbsent(field, first -> new ArrayList<>())
                                .add(type));
            }
        }
        assertThat(types).hasSizeGreaterThan(1_000);
        assertThat(typesByField)
                .as("add the type to stateful-types.txt, or the field with a reason to tolerated-state.txt")
                .isEmpty();
    }

    private List<String> allowedTypes() throws IOException, URISyntaxException {
        List<String> types = new ArrayList<>();
        for (String module : List.of("java.base", "java.logging")) {
            types.addAll(allowedTypesIn(
                    FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", module)));
        }
        for (Class<?> library : List.of(
                Test.class, ParameterizedTest.class, AssertionFailedError.class, Assertions.class, Property.class)) {
            URI jar =
                    library.getProtectionDomain().getCodeSource().getLocation().toURI();
            try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
                types.addAll(allowedTypesIn(files.getPath("/")));
            }
        }
        return types;
    }

    private List<String> allowedTypesIn(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", ""))
                    .filter(name -> allowed.allows(name.replace('/', '.')))
                    .toList();
        }
    }
}
