package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.CompileErrorPruner;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.TestLibrary;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the folder of an imported lab: the teacher's project, and the lab.yaml that gives each file a {@link FileRole}. */
public final class ProjectFolder {

    /** The prefix of {@code starterHash} if the teacher supplied the starter with {@code --starter}. */
    public static final String NAMED_STARTER = "named-";

    private final Path root;
    private final CardNode card;
    private final CardNode imported;
    private final SortedMap<String, FileRole> roles = new TreeMap<>();
    private final Set<String> javaData = new TreeSet<>();

    /** @throws UsageError if lab.yaml names a file that is not there, or a Java file has no role */
    public ProjectFolder(Path root) {
        this.root = root;
        this.card = CardNode.read(cardFile().toString(), TextFile.read(cardFile()));
        this.imported = card.get("exercise").get("imported");
        Map<Path, FileRole> listed = listedRoles();
        imported.texts("javaData").forEach(path -> javaData.addAll(List.of(path, StarterFolder.withoutVersion(path))));
        // A file such as .mvn/jvm.config counts only if it is listed by name, since editors write such files too.
        Stream<Path> listedFiles = listed.keySet().stream()
                .filter(file -> listed.get(file) != FileRole.UNUSED && Files.isRegularFile(file))
                .map(file -> project().resolve(project().normalize().relativize(file)));
        for (Path file : Stream.concat(CourseFolder.files(project()).stream(), listedFiles)
                .toList()) {
            Optional<FileRole> role = Stream.iterate(file.normalize(), Objects::nonNull, Path::getParent)
                    .map(listed::get)
                    .filter(Objects::nonNull)
                    .findFirst();
            String path = PathOrder.nameIn(project(), file);
            if (role.isEmpty() && isSource(path)) {
                throw imported.get("files")
                        .wrong("has no role for " + path + ": list it under learner, given, tests, private or unused");
            }
            roles.put(path, role.orElse(FileRole.UNUSED));
        }
    }

    private Map<Path, FileRole> listedRoles() {
        Map<Path, FileRole> listed = new HashMap<>();
        CardNode files = imported.get("files");
        files.entriesAmong(Stream.of(FileRole.values()).map(FileRole::key).toList(), "role");
        for (FileRole role : FileRole.values()) {
            for (String path : files.texts(role.key())) {
                Path file = role == FileRole.UNUSED ? resolve(path) : existing(path, files.get(role.key()));
                if (listed.computeIfAbsent(file, first -> role) != role) {
                    throw files.get(role.key()).wrong("lists " + path + ", which has another role too: keep one");
                }
            }
        }
        return listed;
    }

    private Path resolve(String path) {
        return project().resolve(path.replace('\\', '/')).normalize();
    }

    private Path existing(String path, CardNode key) {
        Path file = resolve(path);
        if (!file.startsWith(project().normalize()) || !Files.exists(file)) {
            throw key.wrong("names " + path + ", which is not in " + project() + ": correct or remove it");
        }
        return file;
    }

    /** Whether the file of the project, its starter or its handout is Java code, and not listed as data. */
    public boolean isCode(String path) {
        return path.endsWith(".java") && !javaData.contains(path);
    }

    private boolean isSource(String path) {
        return isCode(path) && !path.endsWith("-info.java");
    }

    private Path cardFile() {
        return root.resolve("lab.yaml");
    }

    public Path project() {
        return root.resolve("project");
    }

    public SortedMap<String, FileRole> roles() {
        return Collections.unmodifiableSortedMap(roles);
    }

    /** Whether learners write only tests, which makes the reference public. */
    public boolean isTestsOnly() {
        return imported.find("testsOnly").map(CardNode::yesOrNo).orElse(false);
    }

    /** Whether the teacher supplied the starter with {@code --starter}, which makes all of it public. */
    public boolean hasNamedStarter() {
        return imported.texts("starterHash").stream().anyMatch(hash -> hash.startsWith(NAMED_STARTER));
    }

    /** The paths that the teacher has published: with an import option, or by an equal copy in their own starter. */
    public Set<String> published() {
        return new TreeSet<>(imported.texts("published"));
    }

    /** The text of a given file or a visible test, without its hidden Java members and private comments. */
    public String visibleText(String path) {
        String text = ProjectSources.text(resolve(path));
        List<String> types = SourceOutline.of(path, text).qualifiedTypes();
        List<String> hidden = imported.texts("hidden").stream()
                .filter(member -> types.stream().anyMatch(type -> isMemberOf(member, type)))
                .toList();
        boolean isWhole = hidden.isEmpty() && published().contains(path);
        String visible = CompileErrorPruner.without(
                path,
                isWhole ? text : PrivateTextFilter.withoutMarkedComments(path, text, hidden),
                hidden,
                this::noSuchMember);
        return copyInStarter(path)
                .map(ProjectSources::text)
                .filter(copy -> !copy.equals(visible))
                .map(copy -> PrivateTextFilter.asInStarter(visible, copy))
                .orElse(visible);
    }

    /** The file of the starter that learners get in place of that given file or visible test. */
    public Optional<Path> copyInStarter(String path) {
        if (!isSource(path) || roles.get(path) != FileRole.TESTS && !hasNamedStarter()) {
            return Optional.empty();
        }
        return CourseFolder.files(root.resolve("starter")).stream()
                .filter(file -> file.endsWith(resolve(path).getFileName())
                        && isCode(PathOrder.nameIn(root.resolve("starter"), file)))
                .filter(file -> packageOf(file).equals(packageOf(resolve(path))))
                .findFirst();
    }

    private static String packageOf(Path source) {
        return SourceOutline.of(ProjectSources.text(source)).packageName();
    }

    private static boolean isMemberOf(String member, String type) {
        return member.matches(Pattern.quote(type) + "([#$.].+)?");
    }

    /** A hidden test that was renamed must not become a visible one. */
    private UsageError noSuchMember(String member) {
        return imported.get("hidden")
                .wrong("names " + member + ", which no test class has: write it as package.Class#method, or remove it");
    }

    /** Reads the files that grading needs, and throws a {@link UsageError} if they do not match lab.yaml. */
    public ProjectSources sources() {
        List<String> tests = types(FileRole.TESTS, FileRole.PRIVATE);
        for (String member : imported.texts("hidden")) {
            if (tests.stream().noneMatch(type -> isMemberOf(member, type))) {
                throw noSuchMember(member);
            }
        }
        ProjectOutline outline = outline();
        ProjectSources sources = new ProjectSources(cardFile(), outline);
        texts(FileRole.LEARNER)
                .forEach((path, text) -> sources.addReference(nameOf(path, text, outline), resolve(path)));
        texts(FileRole.GIVEN)
                .forEach((path, text) -> sources.addSource(Folder.GIVEN, false, resolve(path), visibleText(path)));
        texts(FileRole.TESTS).forEach((path, text) -> {
            String visible = visibleText(path);
            sources.addSource(Folder.TESTS, false, resolve(path), visible);
            if (!JavaLexer.tokens(visible).equals(JavaLexer.tokens(text))) {
                sources.addSource(Folder.TESTS, true, resolve(path), text);
            }
        });
        texts(FileRole.PRIVATE).forEach((path, text) -> sources.addSource(Folder.TESTS, true, resolve(path), text));
        imported.texts("resources")
                .forEach(folder -> addFiles(sources, Folder.RESOURCES, existing(folder, imported.get("resources"))));
        Optional<CardNode> working = imported.find("workingDirectory");
        addFiles(
                sources,
                Folder.DATA,
                working.map(key -> existing(key.text(), key)).orElse(resolve("")));
        addLibraries(sources);
        sources.entries()
                .put(
                        Folder.INDEX.path(false) + Project.OFFERED_LIBRARIES,
                        offeredLibraries().getBytes(StandardCharsets.UTF_8));
        sources.markedNames().addAll(markedNames());
        return sources;
    }

    /** The identifiers that occur only in parts of the reference that are marked as solution or hidden. */
    private Set<String> markedNames() {
        Set<String> names = JavaLexer.words(texts(FileRole.LEARNER).values());
        texts(FileRole.LEARNER)
                .forEach((path, text) -> names.removeAll(JavaLexer.words(List.of(SolutionMarkers.strip(path, text)))));
        if (!names.isEmpty()) {
            names.removeAll(JavaLexer.words(
                    texts(FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE).values()));
            names.removeAll(JavaLexer.words(CourseFolder.files(root.resolve("starter")).stream()
                    .filter(file -> isSource(file.toString()))
                    .map(ProjectSources::text)
                    .toList()));
        }
        return names;
    }

    /** The name that the source search would give this file in a submission. */
    private String nameOf(String path, String text, ProjectOutline project) {
        SourceOutline file = SourceOutline.of(path, text);
        return file.qualifiedTypes().contains(project.mainClass())
                ? ClassFiles.simpleName(project.mainClass()) + ".java"
                : file.folderFrom(project.mainPackage())
                        + file.fileName(resolve(path).getFileName().toString());
    }

    private ProjectOutline outline() {
        Set<String> words = JavaLexer.words(
                texts(FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE).values());
        CardNode name = card.get("exercise").get("class");
        List<String> learnerTypes = types(FileRole.LEARNER);
        String main = learnerTypes.stream()
                .filter(type -> ClassFiles.simpleName(type).equals(name.text()))
                .findFirst()
                .orElseThrow(() -> name.wrong("must be declared in one of the files under learner"));
        boolean hasCompactMain = outlines(FileRole.LEARNER).anyMatch(file -> file.isCompact() && file.declares(main));
        return new ProjectOutline(
                main,
                hasCompactMain,
                learnerTypes.stream()
                        .filter(type ->
                                isTestsOnly() || type.equals(main) || words.contains(ClassFiles.simpleName(type)))
                        .toList(),
                types(FileRole.GIVEN),
                imported.texts("packages"),
                imported.find("includeDisabled").map(CardNode::yesOrNo).orElse(false),
                imported.find("isolateTests").map(CardNode::yesOrNo).orElse(false));
    }

    private List<String> types(FileRole... wanted) {
        return outlines(wanted).flatMap(file -> file.qualifiedTypes().stream()).toList();
    }

    private Stream<SourceOutline> outlines(FileRole... wanted) {
        return texts(wanted).entrySet().stream().map(file -> SourceOutline.of(file.getKey(), file.getValue()));
    }

    /** The texts of the Java files that have one of the roles, by their paths. */
    public SortedMap<String, String> texts(FileRole... wanted) {
        SortedMap<String, String> texts = new TreeMap<>();
        roles.forEach((path, role) -> {
            if (isSource(path) && List.of(wanted).contains(role)) {
                texts.put(path, ProjectSources.text(resolve(path)));
            }
        });
        return texts;
    }

    /** Whether learners get the file without its marked parts. Data files of tests stay whole. */
    public boolean isCutPage(String path) {
        return roles.get(path) == FileRole.GIVEN
                && !(hasNamedStarter() && published().contains(path));
    }

    private void addFiles(ProjectSources sources, Folder folder, Path top) {
        roles.forEach((path, role) -> {
            boolean isUsed = role != FileRole.LEARNER && role != FileRole.UNUSED;
            boolean isData = !isCode(path) && (DataFiles.isResource(path) || !path.matches("(?s).*\\.(class|jar)"));
            if (isUsed && isData && resolve(path).startsWith(top)) {
                String name = PathOrder.nameIn(top, resolve(path));
                sources.addFile(folder, role == FileRole.PRIVATE, name, resolve(path));
                if (isCutPage(path)) {
                    sources.entries().compute(folder.path(false) + name, PrivateTextFilter::of);
                }
            }
        });
    }

    private void addLibraries(ProjectSources sources) {
        Set<String> ofLearners = new TreeSet<>(imported.texts("libraries"));
        for (Path jar : CourseFolder.withoutNotes(root.resolve("lib"))) {
            String name = jar.getFileName().toString();
            if (!name.endsWith(".jar")) {
                throw new UsageError(jar + ": the kit would not use this. This folder may hold only jars");
            }
            sources.addFile(ofLearners.remove(name) ? Folder.LIBRARIES : Folder.TEST_LIBRARIES, false, name, jar);
        }
        CourseFolder.withoutNotes(root.resolve("offered")).stream()
                .filter(jar -> jar.toString().endsWith(".jar"))
                .forEach(jar ->
                        sources.addFile(Folder.OFFERED, false, jar.getFileName().toString(), jar));
        if (!ofLearners.isEmpty()) {
            throw imported.get("libraries")
                    .wrong("names " + String.join(" and ", ofLearners) + ": put that into " + root.resolve("lib"));
        }
    }

    private String offeredLibraries() {
        Stream<String> declared = Stream.of(project(), root.resolve("starter"))
                .flatMap(folder -> CourseFolder.files(folder).stream())
                .filter(file ->
                        file.getFileName().toString().matches("pom\\.xml|.*\\.(gradle(\\.kts)?|versions\\.toml)"))
                .map(ProjectSources::text)
                // In a version catalog, "junit" often names the version of Jupiter.
                .map(text -> text.replaceAll("\\bref\\s*=\\s*\\S+", ""))
                .flatMap(TestLibrary::offeredBy);
        return Stream.concat(declared, isTestsOnly() ? Stream.of(TestLibrary.ASSERTJ.name()) : Stream.empty())
                .collect(Collectors.joining("\n"));
    }
}
