package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A kit as instructors download it. */
record KitZip(String version, Path file) {

    static final Path CACHE = Checkout.path("grading/target/releases");

    static KitZip current() {
        return new KitZip(KitVersion.text(), zipIn(Checkout.KIT.root(), KitVersion.text()));
    }

    /** Builds that commit of this repository, unless an earlier run has. A shallow clone lacks the commit, and fails. */
    static KitZip build(String version, String commit, Path scratch) throws IOException, InterruptedException {
        Path cached = Files.createDirectories(CACHE).resolve(commit + ".zip");
        if (!Files.exists(cached)) {
            Path sources = Files.createDirectory(scratch.resolve(commit));
            String archive = scratch.resolve(commit + ".tar").toString();
            LoggedProcess.run(Checkout.KIT.root(), "git", "archive", "--output", archive, commit);
            LoggedProcess.run(sources, "tar", "xf", archive);
            LoggedProcess.run(
                    sources,
                    "mvn",
                    "-B",
                    "-q",
                    "-Dmaven.test.skip",
                    "-Dspotless.check.skip",
                    "-pl",
                    "grading",
                    "-am",
                    "package");
            Files.move(zipIn(sources, version), cached);
        }
        return new KitZip(version, cached);
    }

    /** Returns the folder that has the launcher. */
    Path unpack(Path scratch) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(scratch, "kit");
        LoggedProcess.run(folder, "unzip", "-q", file.toString());
        return folder.resolve("gossip-kit-" + version);
    }

    private static Path zipIn(Path checkout, String version) {
        return checkout.resolve("grading/target/gossip-kit-" + version + ".zip");
    }
}
