package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.ClassFiles;
import java.util.List;
import java.util.stream.Stream;

/**
 * The types of an imported lab that a submission must fit. All names are full names of top-level types.
 *
 * @param mainClass the class by which a submission is found
 * @param hasCompactMain whether the reference has that class in a compact source file
 * @param required the types that learners write, as far as tests or given files name them
 * @param given the types that learners get
 * @param otherPackages packages from which a submission is moved into those of the project
 * @param includeDisabled whether tests run although they are marked as disabled
 * @param isolateTests whether each test gets new static fields, unlike under JUnit
 */
public record ProjectOutline(
        String mainClass,
        boolean hasCompactMain,
        List<String> required,
        List<String> given,
        List<String> otherPackages,
        boolean includeDisabled,
        boolean isolateTests) {

    public String mainPackage() {
        return ClassFiles.packageName(mainClass);
    }

    /** The main package as a path: empty, or ending with a slash. */
    public String mainFolder() {
        return ClassFiles.qualified(mainPackage(), "").replace('.', '/');
    }

    public List<String> types() {
        return Stream.concat(required.stream(), given.stream()).toList();
    }
}
