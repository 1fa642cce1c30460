package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the class files that checks use, directly or not, in their own package or in any lab's package of checks. */
public final class CheckDependencies {

    private CheckDependencies() {}

    /** The named classes and the code that they use, by binary name. {@code checks} gives the package and loader. */
    public static SortedMap<String, byte[]> usedBy(Collection<String> names, Class<?> checks) {
        String packages = "gossipkit/tests/(" + String.join("|", Labs.names()) + ")/([\\w/]+/)?|"
                + Pattern.quote(checks.getPackageName().replace('.', '/') + "/");
        Pattern checkCode = Pattern.compile("(" + packages + ")[^/]+");
        SortedMap<String, byte[]> found = new TreeMap<>();
        GraphSearch.from(names, name -> {
            found.put(name, ClassFiles.read(checks.getClassLoader(), name));
            return ClassFiles.namedIn(ClassFiles.parse(found.get(name))).stream()
                    .filter(checkCode.asMatchPredicate())
                    .map(path -> path.replace('/', '.'))
                    .toList();
        });
        return found;
    }
}
