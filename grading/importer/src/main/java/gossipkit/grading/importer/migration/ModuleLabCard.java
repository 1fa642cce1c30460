package gossipkit.grading.importer.migration;

import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.importer.LabYamlEditor;
import java.util.List;
import java.util.stream.Stream;

/** Edits the {@code lab.yaml} of a {@link ModuleLab} into today's. The teacher's settings and comments stay. */
final class ModuleLabCard {

    private final LabYamlEditor card;
    private final LabYamlEditor imported;
    private final LabYamlEditor items;

    ModuleLabCard(String text) {
        card = LabYamlEditor.of(text);
        imported = card.in("exercise").in("imported");
        items = card.in("exercise").in("items");
        List.of("implements", "constructor").forEach(card.in("exercise")::remove);
        List.of("classes", "given", "runsIn", "standIn").forEach(imported::remove);
        // These releases ran each test alone.
        imported.put("isolateTests", true);
    }

    void addFile(String path, FileRole role) {
        append(imported.in("files"), role.key(), path);
    }

    void addResource(String folder, String name, FileRole role) {
        addData(folder + "/" + name, role);
        append(imported, "resources", folder);
    }

    void addData(String path, FileRole role) {
        addFile(path, role);
        if (path.endsWith(".java")) {
            append(imported, "javaData", path);
        }
    }

    void addTestClass(String task, String fullName) {
        append(items.in(task), "class", fullName);
    }

    /** The weights tell {@code lab import --update} which tests the lab has had. Each had the weight 1. */
    void addWeights(Lab built) {
        for (CheckInfo check : CheckCatalogue.unverified(built).checks()) {
            String task = check.item().id();
            if (built.item(task).isPresent()
                    && items.in(task).texts("class").contains(check.type().getName())) {
                items.in(task).in("weights").putIfAbsent(check.id().substring(task.length() + 1), 1);
            }
        }
    }

    String text() {
        return card.text();
    }

    private static void append(LabYamlEditor mapping, String key, String value) {
        mapping.put(
                key,
                Stream.concat(mapping.texts(key).stream(), Stream.of(value))
                        .distinct()
                        .toList());
    }
}
