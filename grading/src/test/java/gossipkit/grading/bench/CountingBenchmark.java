package gossipkit.grading.bench;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it costs that a submission's classes count their steps. */
class CountingBenchmark {

    private final Grader grader = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly());

    @Test
    void measure(@TempDir Path folder) throws Exception {
        Subjects subjects = new Subjects();
        CompiledSubject reference = subjects.compile(subjects.find("solution").base());
        try (LoadedSubject counting = subjects.load(reference);
                URLClassLoader classes = asCompiled(reference, folder)) {
            Constructor<?> constructor =
                    classes.loadClass(reference.className(Swim.LAB.exercise())).getConstructors()[0];
            LoadedSubject plain = Specimen.madeBy("plain", (id, address, config, random, clock) -> {
                try {
                    return (MembershipProtocol) constructor.newInstance(id, address, config, random, clock);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            });
            new Comparison<Double>()
                    .with("classes as javac made them", () -> cpuSeconds(plain))
                    .with("classes that count their steps", () -> cpuSeconds(counting))
                    .measure(11)
                    .print("CPU seconds of a warm grade of the reference", Double::doubleValue);
        }
    }

    private static URLClassLoader asCompiled(CompiledSubject compiled, Path folder) throws Exception {
        for (Map.Entry<String, byte[]> type : compiled.classes().entrySet()) {
            Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, type.getValue());
        }
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, MembershipProtocol.class.getClassLoader());
    }

    /** Of the whole process: what the compiler and the garbage collector take is part of the price. */
    private double cpuSeconds(LoadedSubject subject) {
        long before = cpuNanos();
        grader.grade(subject, 1, Optional.empty());
        return (cpuNanos() - before) / 1e9;
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
