package gossipkit.grading.core.submission;

import gossipkit.grading.core.lab.CheckInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The tests of an imported lab, compiled against one submission and ready to run.
 *
 * @param visible the classes for visible checks
 * @param all the classes for hidden checks, if the lab has hidden sources
 */
public record CompiledChecks(Classes visible, Optional<Classes> all) {

    /** For a lab whose checks are not compiled against each submission. */
    public static final CompiledChecks NONE = new CompiledChecks(new Classes(Map.of(), Map.of()), Optional.empty());

    /**
     * @param files class files by binary name
     * @param removed why a type, method or field is missing, by its full name with dots between all parts
     */
    public record Classes(Map<String, byte[]> files, Map<String, String> removed) {

        private Classes edited(UnaryOperator<byte[]> edit) {
            Map<String, byte[]> edited = new TreeMap<>(files);
            edited.replaceAll((name, bytes) -> edit.apply(bytes));
            return new Classes(edited, removed);
        }
    }

    /** These checks with each class file edited. */
    public CompiledChecks edited(UnaryOperator<byte[]> edit) {
        return new CompiledChecks(visible.edited(edit), all.map(classes -> classes.edited(edit)));
    }

    public Classes of(boolean hidden) {
        return hidden ? all.orElse(visible) : visible;
    }

    /** Why the method of a check, or a class around it, did not compile; empty if it is there. */
    public Optional<String> whyMissing(CheckInfo check) {
        String method = check.method().getDeclaringClass().getName() + "."
                + check.method().getName();
        List<String> needed = Stream.concat(
                        Stream.of(method, check.type().getName()),
                        check.nested().stream().map(Class::getName))
                .map(name -> name.replace('$', '.') + ".")
                .toList();
        return new TreeMap<>(of(check.hidden()).removed())
                .entrySet().stream()
                        .filter(gone -> needed.stream().anyMatch(name -> name.startsWith(gone.getKey() + ".")))
                        .map(Map.Entry::getValue)
                        .findFirst();
    }
}
