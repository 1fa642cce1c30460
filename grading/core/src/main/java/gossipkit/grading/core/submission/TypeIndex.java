package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.lab.Lab;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Maps top-level types to their files, to find what a source depends on. {@code F} is any key for a file. */
public final class TypeIndex<F> {

    private final Map<String, List<F>> files = new HashMap<>();
    private final Map<String, TreeMap<String, String>> typesByPackage = new HashMap<>();
    private final Lab lab;

    public TypeIndex(Lab lab) {
        this.lab = lab;
    }

    public Lab lab() {
        return lab;
    }

    public void add(F file, SourceOutline outline) {
        Set.copyOf(outline.qualifiedTypes()).forEach(type -> add(file, type));
    }

    public void add(F file, String type) {
        files.computeIfAbsent(type, first -> new ArrayList<>()).add(file);
        typesByPackage
                .computeIfAbsent(ClassFiles.packageName(type), first -> new TreeMap<>())
                .put(ClassFiles.simpleName(type), type);
    }

    public List<F> declaring(String type) {
        return files.getOrDefault(type, List.of());
    }

    public List<F> filesUsedBy(String source) {
        return filesUsedBy(source, new SourceScanCache());
    }

    List<F> filesUsedBy(String source, SourceScanCache scans) {
        return usedBy(scans.outline(source).packageName(), scans.references(source)).stream()
                .flatMap(type -> declaring(type).stream())
                .toList();
    }

    /** The start files, and all files that they use, directly or not. */
    public Set<F> reachedFrom(Collection<F> start, Map<F, String> sources) {
        return GraphSearch.from(start, file -> filesUsedBy(sources.getOrDefault(file, "")));
    }

    /** The full names of the types in this index that a file with this package and these references needs. */
    public SortedSet<String> usedBy(String ownPackage, TypeReferences references) {
        Set<String> names = references.simple();
        SortedSet<String> used = new TreeSet<>(references.qualified());
        used.removeIf(name -> !files.containsKey(name));
        used.addAll(typesNamed(ownPackage, names));
        if (ownPackage.isEmpty()) {
            // The file will be compiled in the package of its lab, where its other helpers may be.
            Set<String> missing = new TreeSet<>(names);
            missing.removeAll(used);
            used.addAll(typesNamed(SubjectPackage.ofLearners(lab), missing));
        }
        for (String imported : references.importedPackages()) {
            if (!imported.equals(ownPackage) && typesByPackage.containsKey(imported)) {
                List<String> named = typesNamed(imported, names);
                // To javac, the import of a package without any type is an error.
                String any = typesByPackage.get(imported).firstEntry().getValue();
                used.addAll(named.isEmpty() ? List.of(any) : named);
            }
        }
        return used;
    }

    private List<String> typesNamed(String packageName, Set<String> names) {
        return typesByPackage.getOrDefault(packageName, new TreeMap<>()).entrySet().stream()
                .filter(type -> names.contains(type.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
