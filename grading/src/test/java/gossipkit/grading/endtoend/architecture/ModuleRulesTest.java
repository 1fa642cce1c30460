package gossipkit.grading.endtoend.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may know whom. */
@AnalyzeClasses(locations = ModuleRulesTest.Modules.class)
class ModuleRulesTest {

    private static final String SHARED = "gossipkit.net";
    /** The modules of the grader. Each uses only those before it. */
    private static final List<String> GRADER = List.of(
            "remote",
            "core",
            "catalogue",
            "report",
            "cluster",
            "learners",
            "importer",
            "mutation",
            "gradebook",
            "instructor");

    private static final String[] OF_IMPORTED_LABS = {"..importer..", "..imported.."};
    private static final Pattern KIND_OF_LAB = Pattern.compile("\\.(isImported|Lab\\.api|Part\\.imported)\\(");

    /** In a Maven repository, the folders above a jar are its artifact and its version. */
    private static final Pattern ARTIFACT = Pattern.compile("/([^/]+)/[^/]+/\\1-[^/]+\\.jar!");

    private static final Pattern PART_OF_A_DECLARED_LIBRARY =
            Pattern.compile("(junit|jackson|asm|prometheus)\\b.*|opentest4j|apiguardian-api");

    /** The main classes of all modules; the reference is not on the class path. */
    static final class Modules implements LocationProvider {

        @Override
        public Set<Location> get(Class<?> test) {
            return Stream.concat(
                            Stream.of("exercise", "tests", "solution", "mutants"),
                            GRADER.stream().map(module -> "grading/" + module))
                    .map(module -> Location.of(Path.of("..", module, "target", "classes")))
                    .collect(Collectors.toSet());
        }
    }

    @ArchTest
    static void aVocabularyKnowsOnlyWhatAllLabsShare(JavaClasses kit) {
        for (Lab lab : Labs.all()) {
            classes()
                    .that()
                    .resideInAPackage(lab.vocabulary())
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(lab.vocabulary(), SHARED, "java..", "javax.crypto..")
                    .check(kit);
        }
    }

    @ArchTest
    static void theSimulatorKnowsOnlyTheVocabulary(JavaClasses kit) {
        classes()
                .that()
                .resideInAPackage("gossipkit.sim")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("gossipkit.sim", "gossipkit.swim", SHARED, "java..")
                .check(kit);
    }

    @ArchTest
    static void aReferenceKnowsOnlyItsVocabulary(JavaClasses kit) {
        for (Lab lab : Labs.all()) {
            String reference = "gossipkit.solution." + lab;
            classes()
                    .that()
                    .resideInAPackage(reference)
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(reference, lab.vocabulary(), SHARED, "java..")
                    .check(kit);
        }
    }

    @ArchTest
    static void nobodyKnowsTheReferenceOrTheStarter(JavaClasses kit) {
        noClasses()
                .that()
                .resideOutsideOfPackages("gossipkit.solution..", "gossipkit.exercise..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("gossipkit.solution..", "gossipkit.exercise..")
                .check(kit);
    }

    /** A handout has neither. */
    @ArchTest
    static void nobodyKnowsTheMutantsOrTheirCatalogue(JavaClasses kit) {
        String[] packages = {"gossipkit.mutants..", "gossipkit.grading.catalogue.."};
        noClasses()
                .that()
                .resideOutsideOfPackages(packages)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages)
                .check(kit);
    }

    @ArchTest
    static void theMutantsKnowNothingElseOfTheKit(JavaClasses kit) {
        noClasses()
                .that()
                .resideInAPackage("gossipkit.mutants..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("gossipkit..").and(not(resideInAnyPackage("gossipkit.mutants.."))))
                .check(kit);
    }

    @ArchTest
    static void theChecksDoNotKnowTheGrader(JavaClasses kit) {
        noClasses()
                .that()
                .resideInAPackage("gossipkit.tests..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("gossipkit.grading..")
                .check(kit);
    }

    /** It is needed where the rest of the kit must not be: in the process of a submission. */
    @ArchTest
    static void theGateKnowsOnlyJavaAndAsm(JavaClasses kit) {
        classes()
                .that()
                .resideInAPackage("gossipkit.tests.purity..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("gossipkit.tests.purity..", "java..", "org.objectweb.asm..")
                .check(kit);
    }

    @ArchTest
    static void nobodyKnowsTheHiddenChecks(JavaClasses kit) {
        noClasses()
                .that()
                .resideOutsideOfPackage("gossipkit.tests.*.hidden..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("gossipkit.tests.*.hidden..")
                .check(kit);
    }

    @ArchTest
    static void onlyTheBatchKnowsOfADatabase(JavaClasses kit) {
        noClasses()
                .that()
                .resideOutsideOfPackage("gossipkit.grading.instructor.batch")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.sql..", "javax.sql..", "com.zaxxer..", "com.github.kagkarlsson..", "org.postgresql..")
                .check(kit);
    }

    @ArchTest
    static void theGradersPackagesHaveNoCycles(JavaClasses kit) {
        slices().matching("gossipkit.grading.(**)").should().beFreeOfCycles().check(kit);
    }

    @ArchTest
    static void eachModuleUsesOnlyThoseBeforeIt(JavaClasses kit) {
        LayeredArchitecture modules = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String module : GRADER) {
            modules = modules.layer(module).definedBy(describe("in " + module, type -> isIn(module, type)));
        }
        modules = modules.whereLayer(GRADER.get(0)).mayNotAccessAnyLayer();
        for (int index = 1; index < GRADER.size(); index++) {
            modules = modules.whereLayer(GRADER.get(index))
                    .mayOnlyAccessLayers(GRADER.subList(0, index).toArray(String[]::new));
        }
        modules.check(kit);
    }

    /** Each module with pages has its own copy of the layout, so templates do not count. */
    private static boolean isIn(String module, JavaClass type) {
        return type.getPackageName().startsWith("gossipkit.grading.")
                && type.getSource()
                        .filter(source -> source.getUri().getPath().contains("/grading/" + module + "/target/"))
                        .isPresent();
    }

    @ArchTest
    static void eachPackageOfTheGraderSaysWhatItIsFor(JavaClasses kit) {
        for (String module : GRADER) {
            assertThat(kit.stream()
                            .filter(type -> isIn(module, type))
                            .map(type -> type.getPackageName().replace('.', '/'))
                            .distinct()
                            .map(folder -> Path.of(module, "src/main/java", folder, "package-info.java")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().startsWith("/**"));
        }
    }

    @ArchTest
    static void importerMutationAndGradebookNeedNoCommands(JavaClasses kit) {
        noClasses()
                .that()
                .resideInAnyPackage("..grading.importer..", "..grading.mutation..", "..grading.gradebook..")
                .should()
                .dependOnClassesThat(
                        describe("are in cluster or learners", type -> isIn("cluster", type) || isIn("learners", type)))
                .check(kit);
    }

    @ArchTest
    static void noPackageHasMoreThan50Files(JavaClasses kit) {
        // One of the 50 is package-info.java.
        assertThat(kit.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .filter(type -> !type.getSimpleName().equals("package-info"))
                        .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting())))
                .allSatisfy((name, classes) -> assertThat(classes).as(name).isLessThan(50));
    }

    /** A library that only comes along with another one may vanish or change with any update of that one. */
    @ArchTest
    static void eachLibraryThatTheCodeUsesIsDeclared(JavaClasses kit) {
        String poms = Stream.concat(Stream.of("../exercise", "../tests", "../mutants"), GRADER.stream())
                .map(module -> TextFile.read(Path.of(module, "pom.xml")))
                .collect(Collectors.joining());
        Stream<String> artifacts = kit.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(used -> used.getTargetClass().getName().replace('.', '/') + ".class")
                .distinct()
                .map(file -> String.valueOf(ClassLoader.getSystemResource(file)))
                .flatMap(uri -> ARTIFACT.matcher(uri).results())
                .map(jar -> jar.group(1))
                .distinct();

        assertThat(artifacts)
                .contains("commons-io")
                .filteredOn(artifact ->
                        !PART_OF_A_DECLARED_LIBRARY.matcher(artifact).matches())
                .allMatch(artifact -> poms.contains("<artifactId>" + artifact + "</artifactId>"));
    }

    @ArchTest
    static void aBuiltInLabIsGradedWithoutTheCodeForImportedOnes(JavaClasses kit) {
        noClasses()
                .that()
                .resideInAnyPackage("gossipkit.grading.core..", "gossipkit.grading.report..", "gossipkit.grading.cli..")
                .and()
                .resideOutsideOfPackages(OF_IMPORTED_LABS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..imported..", "..importer..")
                .check(kit);
    }

    /** All others work on the lab as its course sets it: see ARCHITECTURE.md. Nothing is added to this list. */
    @ArchTest
    static void onlyTheseAskForTheWholeLab(JavaClasses kit) {
        Pattern whole = Pattern.compile("(Labs|WhichLab)\\.(defaults|whole|allWhole|wholeInMarkingOf)\\(");
        Stream<String> asking = kit.stream()
                // These derive a course's lab, describe how it differs, or judge the kit's own checks.
                .filter(not(resideInAnyPackage("..core.lab", "..authoring", "..mutation..", "..review", "..card")))
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(call ->
                                whole.matcher(call.getTarget().getFullName()).find()))
                .map(type -> ClassFiles.simpleName(ClassFiles.topLevel(type.getName())));

        assertThat(asking)
                .containsOnly(
                        // Commands that judge the checks, and their option.
                        "LabCommand",
                        "MutantsCommand",
                        "PackCommand",
                        "PitCommand",
                        "ReportCommand",
                        "SoakCommand",
                        "VerifyCommand",
                        "Options",
                        // They compare the course's lab with the kit's.
                        "CourseInstructions",
                        "CourseLaunch",
                        "Fingerprint",
                        "ReferenceGuard",
                        "UnjudgedRuleFinder",
                        // They keep what a course drops out of a handout.
                        "KitSecrets",
                        "PublicProject",
                        // Processes that get the course's settings in a message.
                        "CompilerHost",
                        "GradeRequest",
                        // A fix must mend its bug in the dropped tasks too.
                        "HuntCommand");
    }

    /** Nothing is added to this list. Ask the lab for the fact that you need, or use a seam: see ARCHITECTURE.md. */
    @ArchTest
    static void onlyTheseClassesAskForTheKindOfALab(JavaClasses kit) {
        Stream<String> asking = kit.stream()
                .filter(not(resideInAnyPackage(OF_IMPORTED_LABS)))
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(call -> KIND_OF_LAB
                                .matcher(call.getTarget().getFullName())
                                .find()))
                .map(type -> ClassFiles.simpleName(ClassFiles.topLevel(type.getName())));

        assertThat(asking)
                .containsOnly(
                        "CheckCatalogue",
                        "CheckInfo",
                        "CourseBuild",
                        "CourseFolder",
                        "DebuggedRun",
                        "GradedMutants",
                        "HandoutForm",
                        "HostJar",
                        "KitFolder",
                        "KnownMutant",
                        "Lab",
                        "LabCard",
                        "LabStandard",
                        "MatrixText",
                        "OwnTestsReport",
                        "PitTarget",
                        "SuggestOptions",
                        "Survivor");
    }

    /** The two beside {@code Program} have no pipe to read: one prints on the terminal, and one is asked over HTTP. */
    @ArchTest
    static void onlyThreeClassesStartProcesses(JavaClasses kit) {
        assertThat(kit.stream().filter(ModuleRulesTest::startsProcesses).map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrder("Program", "ClassArchives", "MemberProcess");
    }

    private static boolean startsProcesses(JavaClass type) {
        return type.getDirectDependenciesFromSelf().stream()
                        .anyMatch(used -> used.getTargetClass().getName().startsWith(ProcessBuilder.class.getName()))
                || type.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getTarget().getFullName().startsWith("java.lang.Runtime.exec("));
    }
}
