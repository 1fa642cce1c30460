package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Writes the files of a new lab, from the templates beside this class. */
public final class NewLab {

    private static final String TEMPLATES = "gossipkit/grading/instructor/authoring/files";
    private static final Pattern NAME = Pattern.compile("[a-z]{2,16}");
    private static final Pattern IMPORTS = Pattern.compile("(?m)(^import .*;\\R)+");

    private final Path kit;
    private final String name;

    /**
     * @param kit the root of the kit
     * @param name of the lab
     * @throws UsageError if no package can have that name, or there is something of that name already
     */
    public NewLab(Path kit, String name) {
        if (!NAME.matcher(name).matches() || SourceVersion.isKeyword(name)) {
            throw new UsageError(
                    "a lab is called by one word of 2 to 16 small letters, which names its packages: not \"" + name
                            + "\"");
        }
        for (String place :
                new String[] {"exercise/src/main/java/gossipkit/", "exercise/", "grading/core/src/main/java/gossipkit/"
                }) {
            if (Files.exists(kit.resolve(place + name))) {
                throw new UsageError(
                        "there is something called \"" + name + "\" already: " + kit.resolve(place + name));
            }
        }
        this.kit = kit;
        this.name = name;
    }

    /** Writes all of it, and returns the paths from the root of the kit. */
    public SortedMap<String, String> write() {
        SortedMap<String, String> files = files();
        files.forEach((path, text) -> OutputFolder.writeFile(kit.resolve(path), text));
        return files;
    }

    private SortedMap<String, String> files() {
        SortedMap<String, String> files = new TreeMap<>();
        try {
            CodeSources.read(CodeSources.of(NewLab.class), root -> {
                for (Map.Entry<String, Path> file :
                        CodeSources.filesIn(root.resolve(TEMPLATES)).entrySet()) {
                    files.put(named(file.getKey()), named(Files.readString(file.getValue())));
                }
            });
        } catch (IOException e) {
            throw new GraderFault("the templates of a lab cannot be read: " + e.getMessage(), e);
        }
        return files;
    }

    private String named(String text) {
        String named = text.replace("@lab@", name).replace("@Lab@", capitalised());
        return IMPORTS.matcher(named).replaceAll(NewLab::sorted);
    }

    /** Where the lab's own packages stand among the others depends on its name. */
    private static String sorted(MatchResult imports) {
        return imports.group().lines().sorted().map(line -> line + "\n").collect(Collectors.joining());
    }

    private String capitalised() {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
