package gossipkit.grading.importer.building;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GradleDependenciesTest {

    private static final String CATALOG = """
            [versions]
            road-kit = "1.2"
            picky = { strictly = "[3.0, 4.0[", prefer = "3.5" }

            [libraries]
            signs = "org.road:signs:1"
            signs-large = { module = "org.road:large", version.ref = "road-kit" }
            city_maps = { group = "org.road", name = "maps", version = "2" }
            lanes = { module = "org.road:lanes", version = { ref = "picky" } }
            tolls = { module = "org.road:tolls", version = { require = "5", prefer = "6" } }
            ramps = { module = "org.road:ramps", version = { strictly = "]1, 2[" } }
            bom = "org.road:bom:7"
            lights = { module = "org.road:lights" }

            [bundles]
            town = ["signs", "city-maps"]
            """;

    private static final Pattern DEPENDENCY =
            Pattern.compile("<dependency>.*?<artifactId>(.*?)</artifactId>(?:<version>(.*?)</version>)?(<type>)?");

    @TempDir
    private Path folder;

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    private void project(String script) {
        write("settings.gradle", "include 'app', 'lib'");
        write("gradle/libs.versions.toml", CATALOG);
        write("app/build.gradle", script);
    }

    private String dependencies() {
        String pom = new GradleDependencies(new GradleBuild(folder.resolve("app/build.gradle"))).asPom();
        return DEPENDENCY
                .matcher(pom)
                .results()
                .map(one -> (one.group(3) == null ? "" : "import ")
                        + one.group(1)
                        + (one.group(2) == null ? "" : " " + one.group(2)))
                .collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        testImplementation("org.road:signs:1.2")                              | signs 1.2
        implementation group: 'org.road', name: 'maps', version: '3'          | maps 3
        implementation(group = "org.road", name = "maps", version = "3.+")    | maps [3,3.999999]
        // implementation 'org.road:old:1'                                    | ``
        implementation "org.road:lanes:$lanes"                                | ``
        implementation(libs.signs)                                            | signs 1
        api rootProject.libs.signs; "api"(project.rootProject.libs.tolls)     | signs 1; tolls 5
        api libs.signs.large,NEWLINE libs.city.maps NEWLINE println libs.bom  | large 1.2; maps 2
        implementation(libs.signs.asProvider()) { exclude 'org.road:old:1' }  | signs 1
        api(libs.lanes); api(libs.tolls); api(libs.ramps)                     | lanes 3.5; tolls 5; ramps (1,2)
        testImplementation libs.bundles.town                                  | signs 1; maps 2
        api(libs.findBundle("town").get()); api(libs.findLibrary("tolls"))    | signs 1; maps 2; tolls 5
        api(platform(libs.bom)); api(libs.lights)                             | import bom 7; lights
        api platform('org.road:bom:8'); api 'org.junit.platform:launcher'     | import bom 8
        api(libs.lights)                                                      | ``
        api libs.lights; constraints { api 'org.road:lights:4'; api 'a:b:1' } | lights 4
        checkstyle(libs.signs); implementation(libs.unknown)                  | ``
        """)
    void onlyWhatAScriptDeclaresIsFetched(String statements, String expected) {
        project("dependencies {\n" + statements.replace("NEWLINE", "\n") + "\n}");

        assertThat(dependencies()).isEqualTo(expected);
    }

    @Test
    void aSubprojectHasTheLibrariesOfItsPluginsAndOfTheProjectsThatItUses() {
        project("plugins { id 'road.common' }\ndependencies { implementation project(':lib'); api more.bridges }");
        write("settings.gradle", "versionCatalogs { more { from(files('gradle/more.toml')) } }");
        write("gradle/more.toml", "libraries.bridges = 'org.road:bridges:9'");
        write("lib/build.gradle.kts", "dependencies { api(libs.signs) }");
        write("other/build.gradle.kts", "dependencies { api(libs.lanes) }");
        write("buildSrc/src/main/groovy/road.common.gradle", "dependencies { api libs.tolls }");
        write("buildSrc/src/main/groovy/road.unused.gradle", "dependencies { api libs.ramps }");

        assertThat(dependencies().split("; ")).containsExactlyInAnyOrder("bridges 9", "signs 1", "tolls 5");
    }

    @Test
    void aProjectMayBeNamedByItsAccessor() {
        project("dependencies { implementation(projects.road.cityMaps) }");
        write("settings.gradle", "include ':app', ':road:city-maps', 'lib'");
        write("road/city-maps/build.gradle", "dependencies { api libs.signs }");
        write("lib/build.gradle", "dependencies { api libs.tolls }");

        assertThat(dependencies()).isEqualTo("signs 1");
    }

    @Test
    void theSettingsMayDeclareACatalogOrAddToOne() {
        project("dependencies { api tools.bundles.all; api libs.signs; api libs.kerbs }");
        write("settings.gradle", """
                dependencyResolutionManagement { versionCatalogs {
                    libs { library('kerbs', 'org.road', 'kerbs').version('4') }
                    create("tools") {
                        version("road", "2.1")
                        library("paint", "org.road:paint:3")
                        library("tar", "org.road", "tar").versionRef("road")
                        bundle("all", listOf("paint", "tar"))
                    }
                } }
                """);

        assertThat(dependencies()).isEqualTo("paint 3; tar 2.1; signs 1; kerbs 4");
    }

    @Test
    void aBrokenCatalogIsNamed() {
        project("");
        write("gradle/libs.versions.toml", "[libraries");

        assertThatThrownBy(this::dependencies).hasMessageContaining("libs.versions.toml is not valid TOML");
    }
}
