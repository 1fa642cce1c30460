package gossipkit.grading.core.search;

import static gossipkit.grading.core.submission.HandIn.PACKAGE;
import static gossipkit.grading.core.submission.HandIn.gate;
import static gossipkit.grading.core.submission.HandIn.passedOver;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.HandIn;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TypeReferences;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files beside the class are compiled. */
class UsedFilesTest {

    private static final String UTIL = "package gossipkit.exercise.seal.util;\n";
    private static final String SWIM = "package gossipkit.exercise.swim;\n";

    @TempDir
    private Path folder;

    private HandIn handIn;

    @BeforeEach
    void anEmptySubmission() {
        handIn = new HandIn(folder);
    }

    @Test
    void filesThatTheClassDoesNotUseAreLeftOutAndNamed() throws Exception {
        SubjectSources sources = handIn.with("Gate.java", PACKAGE + "import gossipkit.seal.*; class Gate { Sealed s; }")
                .with("GateTest.java", PACKAGE + "class GateTest { @org.junit.Test void t() { new Gate(); } }")
                .with("Main.java", "class Main { does not compile")
                .with("Sealed.java", "package gossipkit.seal; public record Sealed() {}")
                .with("module-info.java", "module mine {}")
                .with("package-info.java", PACKAGE)
                .with("lib/junit.jar", "never opened")
                .read();

        assertThat(new SubjectCompiler().compile(sources).classes()).containsOnlyKeys("gossipkit.exercise.seal.Gate");
        assertThat(passedOver(sources))
                .containsExactly(
                        entry("GateTest.java", "Gate does not use it"),
                        entry("Main.java", "Gate does not use it"),
                        entry("Sealed.java", "the grader has its own gossipkit.seal"),
                        entry("module-info.java", "Gate does not use it"),
                        entry("lib/junit.jar", "not opened, since the class was found outside of it"));
    }

    @Test
    void aRecordInANestedPatternIsUsed() {
        assertThat(new TypeReferences("o instanceof Pair(Slot(var n), Key(var k))").simple())
                .contains("Slot", "Key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class Gate { Slot s; }",
                "class Gate extends Slot { class Slot {} }",
                "class Gate { Object s = new Slot(); }",
                "class Gate { Object s = Slot.class; }",
                "class Gate { int n = Slot.SIZE; }",
                "class Gate { java.util.function.Supplier<?> s = Slot::new; }",
                "class Gate { java.util.List<Slot> s; }",
                "class Gate { void f(Slot... s) {} }",
                "class Gate { gossipkit.exercise.seal.Slot s; }",
                "class Gate { class Inner { class Slot {} } Slot s; }",
                "class Gate { String a = \"\\\\\"; char b = '\"'; Slot s; String c = \"//\"; }",
                "import static gossipkit.exercise.seal.Slot.*; class Gate { int n = SIZE; }"
            })
    void aHelperIsCompiledHoweverItIsUsed(String gate) throws Exception {
        handIn.with("Gate.java", PACKAGE + gate).with("Slot.java", PACKAGE + "class Slot { static int SIZE; }");

        assertThat(new SubjectCompiler().compile(handIn.read()).classes()).containsKey("gossipkit.exercise.seal.Slot");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/** {@link Entry} */ class Gate { String s = \"Entry\"; }",
                "class Gate { Entry e; record Entry() {} }",
                "import java.util.Map.Entry; class Gate { Entry<?, ?> e; }",
                "class Gate { java.util.Map.Entry<?, ?> e; }",
                "class Gate { void Entry() { Entry(); } }"
            })
    void aNameThatMeansSomethingElseBringsInNoFile(String gate) throws Exception {
        handIn.with("Gate.java", PACKAGE + gate).with("Entry.java", PACKAGE + "class Entry { broken");

        assertThat(handIn.read().files()).containsOnlyKeys("Gate.java");
    }

    @Test
    void helpersAreFoundByTheirPackageWhereverAndHoweverTheyAreSaved() throws Exception {
        handIn.with("src/Gate.java", PACKAGE + "import gossipkit.exercise.seal.util.*; class Gate { Clock c; }")
                .with("src/clock (1).java", UTIL + "public class Clock { Ticks t; }")
                .with("elsewhere/Parts.java", UTIL + "class Ticks { gossipkit.exercise.seal.util.deep.Door d; }")
                .with("src/util/deep/Door.java", "package gossipkit.exercise.seal.util.deep; public class Door {}")
                .with("src/util/Unused.java", UTIL + "class Unused { broken");

        SubjectSources sources = handIn.read();

        assertThat(sources.files())
                .containsOnlyKeys("Gate.java", "util/Clock.java", "util/Ticks.java", "util/deep/Door.java");
        assertThat(new SubjectCompiler().compile(sources).classes()).hasSize(4);
    }

    @Test
    void aClassAmongTheTestsDoesNotHideOneThatIsImportedWithAStar() throws Exception {
        handIn.with(
                        "main/Gate.java",
                        PACKAGE
                                + "import java.time.*; import gossipkit.seal.*; class Gate { Clock c; Keyring k; Period p; }")
                .with("main/Period.java", PACKAGE + "class Period {}")
                .with("test/Clock.java", PACKAGE + "class Clock {}")
                .with("old/Keyring.java", PACKAGE + "class Keyring {}");

        assertThat(handIn.read().files()).containsOnlyKeys("Gate.java", "Period.java");
    }

    @Test
    void aHelperInASubPackageMayHaveTheNameOfTheClass() throws Exception {
        handIn.with("Gate.java", gate("gossipkit.exercise.seal.util.Gate inner;"))
                .with("util/Gate.java", UTIL + "public class Gate {}");

        assertThat(handIn.read().files()).containsOnlyKeys("Gate.java", "util/Gate.java");
        assertThat(passedOver(handIn.read())).isEmpty();
    }

    @Test
    void anUnusedImportOfAnOwnPackageCompiles() throws Exception {
        handIn.with("Gate.java", PACKAGE + "import gossipkit.exercise.seal.util.*; class Gate {}")
                .with("util/Clock.java", UTIL + "public class Clock {}");

        assertThat(new SubjectCompiler().compile(handIn.read()).classes()).containsKey("gossipkit.exercise.seal.Gate");
    }

    @Test
    void aHelperComesFromTheSameVersionAsTheClass() throws Exception {
        String meant = PACKAGE + "class Slot { int second; }";
        handIn.with("v-1/Gate.java", gate("Slot first;")).with("v-1/Slot.java", PACKAGE + "class Slot {}");
        handIn.with("v-2/Gate.java", gate("Slot second;")).with("v-2/Slot.java", meant);
        handIn.with("v-2/Slot - Copy.java", PACKAGE + "class Slot { int copy; }");

        assertThat(handIn.read().files()).containsEntry("Slot.java", meant);
    }

    @Test
    void aHelperWithoutAPackageIsToldWhatItLacks() throws Exception {
        handIn.with("Gate.java", gate("Slot s;")).with("Slot.java", "class Slot {}");

        assertThat(passedOver(handIn.read()))
                .containsOnly(
                        entry("Slot.java", "to be used, it must begin with \"package gossipkit.exercise.seal;\""));
    }

    @Test
    void aHelperOutsideThePackageOfTheLabIsRefused() throws Exception {
        handIn.with("Gate.java", gate("mine.Slot s;")).with("mine/Slot.java", "package mine; public class Slot {}");

        assertThatThrownBy(() -> new SubjectCompiler().compile(handIn.read()))
                .hasMessage("mine/Slot.java is in package mine, not gossipkit.exercise.seal");
    }

    @Test
    void whatOnlyTheBonusUsesIsNoPartOfTheBase() throws Exception {
        handIn.with(Swim.FILE, SWIM + "class GossipProtocol { Shared s; }")
                .with("bonus (2).java", SWIM + "class AdvancedGossipProtocol { GossipProtocol p; Shared s; Tuner t; }")
                .with("Shared.java", SWIM + "class Shared {}")
                .with("Tuner.java", SWIM + "class Tuner { broken");

        SubjectSources sources = handIn.submission().read(Swim.LAB);

        assertThat(sources.files()).containsOnlyKeys(Swim.FILE, Swim.BONUS_FILE, "Shared.java", "Tuner.java");
        assertThat(sources.base().files()).containsOnlyKeys(Swim.FILE, "Shared.java");
    }

    @Test
    void twoDifferentBonusesCostOnlyTheBonus() throws Exception {
        handIn.with(Swim.FILE, SWIM + "class GossipProtocol {}")
                .with("a/" + Swim.BONUS_FILE, SWIM + "class AdvancedGossipProtocol { int a; }")
                .with("b/" + Swim.BONUS_FILE, SWIM + "class AdvancedGossipProtocol { int b; }");

        SubjectSources sources = handIn.submission().read(Swim.LAB);

        assertThat(sources.files()).containsOnlyKeys(Swim.FILE);
        assertThat(passedOver(sources).values()).hasSize(2).allMatch(why -> why.contains("different versions"));
    }

    @Test
    void anyTextInTheFileOfTheClassIsLeftToTheCompiler() throws Exception {
        String[] pieces =
                "class Gate Slot import static package { } ( . * ; \" \"\"\" ' \\ /* */ // \n new @ public".split(" ");
        Random random = new Random(35);
        for (int run = 0; run < 300; run++) {
            StringBuilder text = new StringBuilder();
            random.ints(30, 0, pieces.length)
                    .forEach(piece -> text.append(pieces[piece] + " ".repeat(random.nextInt(2))));
            handIn.with("Gate.java", text.toString());

            assertThat(handIn.read().files()).containsOnly(entry("Gate.java", text.toString()));
        }
    }

    @Test
    void aClassWithoutAPackageLineKeepsItsHelpersAndGetsARemark() throws Exception {
        String text = "// mine\npublic class Gate { Slot s; Door d; }\n";
        handIn.with("Gate.java", text).with("Slot.java", "class Slot {}").with("Door.java", PACKAGE + "class Door {}");

        SubjectSources sources = handIn.read();

        assertThat(sources.files())
                .containsOnlyKeys("Gate.java", "Slot.java", "Door.java")
                .containsEntry("Gate.java", text);
        assertThat(sources.selection().orElseThrow().remarks())
                .hasSize(2)
                .allMatch(remark -> remark.contains("has no package line"));
    }
}
