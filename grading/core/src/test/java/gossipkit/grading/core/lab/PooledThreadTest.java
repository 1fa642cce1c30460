package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class PooledThreadTest {
    @Test
    void checksAreFoundWhateverTheContextClassLoaderIs() throws Exception {
        Lab lab = Labs.of("versions");
        FutureTask<List<Class<?>>> search = new FutureTask<>(() -> CheckCatalogue.shownClasses(lab));
        Thread thread = new Thread(search);
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        thread.start();

        assertThat(search.get()).isNotEmpty();
    }
}
