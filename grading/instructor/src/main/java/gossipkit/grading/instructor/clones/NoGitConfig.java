package gossipkit.grading.instructor.clones;

import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;

/** Keeps JGit from reading or writing the configuration of the user and the system. */
final class NoGitConfig extends SystemReader.Delegate {

    NoGitConfig() {
        super(SystemReader.getInstance());
    }

    @Override
    public FileBasedConfig getUserConfig() {
        return new FileBasedConfig(null, FS.DETECTED) {
            /** Fixes the resolution of file times. JGit would otherwise measure it with files in the clone. */
            @Override
            public String getString(String section, String subsection, String name) {
                return name.equals("timestampResolution") ? "2 seconds" : null;
            }
        };
    }
}
