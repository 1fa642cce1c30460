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

class MachineTest {
    static boolean yes() { return true; }

    @Test @org.junit.jupiter.api.condition.EnabledIf("yes") void condition() { check(1); }
    @Test @org.junit.jupiter.api.condition.EnabledForJreRange(minVersion = 21) void jre() { check(2); }
    @Test @org.junit.jupiter.api.condition.DisabledOnOs(org.junit.jupiter.api.condition.OS.AIX) void os() { check(3); }
    @Test @org.junit.jupiter.api.condition.EnabledOnOs(org.junit.jupiter.api.condition.OS.AIX) void otheros() { check(3); }
    @Test @org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable(named = "POST_OFFICE", matches = "open") void variable() { check(3); }
    @Test void folder(@org.junit.jupiter.api.io.TempDir java.nio.file.Path folder) { assertTrue(java.nio.file.Files.isDirectory(folder)); check(2); }
    @ParameterizedTest(allowZeroInvocations = true) @MethodSource void norows(int kilos) { check(kilos); }
    @Test private void unseen() { check(1); }

    static IntStream norows() { return IntStream.empty(); }
}
