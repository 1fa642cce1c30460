package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.process.ChildEnvironment;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.process.ReservedUser;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The boxes that may be had on this machine. A process in one sees no files but a Java and what that is to run. */
public final class Boxes {

    /** A loaded machine must not get a weaker box. */
    private static final int PROBE_SECONDS_MAX = 300;

    private static final String ALL = "files, network or other processes";

    private static final List<String> LIMITS =
            List.of("prlimit", "--nofile=64", "--fsize=0", "--core=0", "--memlock=0");
    private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");
    private static final String FEW_THREADS = "--nproc=96";

    /** Where the system looks up libraries and locales, if it has these files. */
    private static final List<String> INDEXES = List.of("/etc/ld.so.cache", "/usr/lib/locale/locale-archive");

    private static final List<String> OWN_USER =
            List.of("--reuid", ReservedUser.ID, "--regid", ReservedUser.ID, "--clear-groups", "--inh-caps=-all");
    private static final List<String> DIES_WITH_PARENT = List.of("--pdeathsig", "KILL");

    private final Path java = ThisJava.home();
    private final Path files;

    /** @param files what runs in a box: a jar, or a folder of jars; a folder {@code root} is written beside it */
    public Boxes(Path files) {
        this.files = files;
    }

    /** The best one that works here, or else one that hides nothing. */
    public Box best() {
        if (!OperatingSystem.LINUX.isCurrent()) {
            return plain();
        }
        return bwrap().filter(this::works)
                .or(() -> inJavaRoot().stream().filter(this::works).findFirst())
                .orElseGet(Boxes::plain);
    }

    /** All but the plain one, best first, whether or not they work here. */
    List<Box> all() {
        return Stream.concat(bwrap().stream(), inJavaRoot().stream()).toList();
    }

    /** Whether a harmless process runs in it and cannot see the kit. */
    boolean works(Box box) {
        Duration limit = Duration.ofSeconds(PROBE_SECONDS_MAX);
        try (ChildProcess probe = new ChildProcess(Jvm.probe(box, files, filesOfKit()), limit, limit)) {
            return probe.endsWith(List.of(0), PROBE_SECONDS_MAX);
        } catch (GraderFault cannotStart) {
            return false;
        }
    }

    /** Its folders, and where the checks and this class were loaded from. */
    private static Stream<Path> filesOfKit() {
        Path root = KitFolder.find().root();
        return Stream.of(
                root.resolve("exercise"),
                root.resolve("grading"),
                CodeSources.of(Check.class),
                CodeSources.of(Boxes.class));
    }

    private Optional<Box> bwrap() {
        try {
            return Optional.of(bwrap(JavaFiles.of(java, PRLIMIT)));
        } catch (IOException noLdd) {
            return Optional.empty();
        }
    }

    private Box bwrap(List<Path> needed) throws IOException {
        List<String> command = new ArrayList<>(LIMITS);
        if (isRoot()) {
            command.add("setpriv");
            command.addAll(OWN_USER);
        }
        command.addAll(List.of("bwrap", "--unshare-all", "--die-with-parent", "--new-session"));
        command.addAll(ChildEnvironment.bubblewrapOptions());
        INDEXES.forEach(index -> command.addAll(List.of("--ro-bind-try", index, index)));
        Stream.concat(withLinkTargets(needed).stream(), Stream.of(files))
                .map(Path::toString)
                .forEach(path -> command.addAll(List.of("--ro-bind", path, path)));
        String archive = files.resolveSibling(HostArchive.FILE).toString();
        command.addAll(List.of(
                "--ro-bind-try",
                archive,
                archive,
                Box.WORKING_FOLDER,
                files.getParent().toString()));
        command.addAll(List.of("--proc", "/proc", "--dev-bind", "/dev/null", "/dev/null"));
        command.addAll(List.of("--dev-bind", "/dev/urandom", "/dev/urandom", "--"));
        command.addAll(List.of(PRLIMIT.toString(), FEW_THREADS));
        return new Box("bwrap", ALL, Optional.empty(), command);
    }

    /** Those that lock a process into a {@link JavaRoot}, which only root may do. */
    private List<Box> inJavaRoot() {
        if (!isRoot()) {
            return List.of();
        }
        Path root = files.resolveSibling("root");
        try {
            if (!Files.exists(root)) {
                JavaRoot.write(root, java, files);
            }
        } catch (IOException noRoomOrNotLinux) {
            return List.of();
        }
        List<String> locked = new ArrayList<>(List.of("prlimit", FEW_THREADS));
        locked.addAll(List.of("chroot", root.toString(), JavaRoot.SETPRIV.toString()));
        locked.addAll(OWN_USER);
        locked.addAll(List.of("--bounding-set=-all", "--no-new-privs"));
        locked.addAll(DIES_WITH_PARENT);
        return List.of(unshare(locked), setpriv(locked));
    }

    private static Box unshare(List<String> locked) {
        List<String> command = new ArrayList<>(LIMITS);
        command.add("setpriv");
        command.addAll(DIES_WITH_PARENT);
        command.addAll(List.of("unshare", "--net", "--ipc", "--uts", "--pid", "--fork", "--kill-child"));
        command.addAll(locked);
        return new Box("unshare", ALL, Optional.empty(), command);
    }

    private static Box setpriv(List<String> locked) {
        List<String> command = Stream.concat(LIMITS.stream(), locked.stream()).toList();
        if (DockerContainer.isOffline()) {
            return new Box("setpriv", "files, other processes or other machines", Optional.empty(), command);
        }
        return new Box(
                "setpriv",
                "files or other processes, but with access to the network",
                Optional.of(DockerContainer.isInside() ? "add --network none to docker run" : Bubblewrap.howToGet()),
                command);
    }

    static Box plain() {
        return new Box(
                "plain",
                "the grader's memory, but with access to all your files",
                Optional.of(Bubblewrap.howToGet()),
                List.of());
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Some systems keep Java's settings in another place, and link to them from its folders. */
    private static List<Path> withLinkTargets(List<Path> places) throws IOException {
        List<Path> all = new ArrayList<>(places);
        for (Path folder : places.stream().filter(Files::isDirectory).toList()) {
            try (Stream<Path> entries = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
                entries.filter(Files::isSymbolicLink).flatMap(Boxes::target).forEach(all::add);
            }
        }
        // A folder already shows what lies in it.
        return all.stream()
                .filter(path -> places.stream().noneMatch(folder -> path.startsWith(folder) && !path.equals(folder)))
                .distinct()
                .toList();
    }

    private static Stream<Path> target(Path link) {
        try {
            return Stream.of(link.toRealPath());
        } catch (IOException leadsNowhere) {
            return Stream.empty();
        }
    }
}
