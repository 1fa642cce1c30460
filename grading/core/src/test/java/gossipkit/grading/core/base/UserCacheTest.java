package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class UserCacheTest {

    @ParameterizedTest
    @CsvSource({
        "Linux, '', /ada/.cache/gossip-kit",
        "Linux, /fast, /fast/gossip-kit",
        "Linux, relative, /ada/.cache/gossip-kit",
        "Mac OS X, '', /ada/Library/Caches/gossip-kit",
        "Windows 11, '', /local/gossip-kit"
    })
    void followsTheConventionOfTheSystem(String system, String chosen, Path expected) {
        Map<String, String> environment = Map.of("HOME", "/ada", "LOCALAPPDATA", "/local", "XDG_CACHE_HOME", chosen);

        assertThat(UserCache.folder(environment, system)).isEqualTo(expected);
    }
}
