package gossipkit.grading.core.base;

import javax.lang.model.SourceVersion;

/** The name of a lab, such as {@code swim}, {@code hw1} or {@code robot-name}. Commands and folders use it as it is. */
public final class LabName {

    /** A regular expression without groups. It allows no underscore, so two names never share a Java package. */
    public static final String REGEX = "[a-z0-9]++(?:-[a-z0-9]++)*+";

    /** Explains {@link #REGEX} to a user. */
    public static final String RULE = "use only the letters a to z and digits, with single hyphens between them";

    private LabName() {}

    /** The name as a part of a Java package: {@code robot_name}, {@code _2048} or {@code switch_}. */
    public static String inJava(String name) {
        String word = name.replace('-', '_').replaceFirst("^\\d", "_$0");
        return SourceVersion.isKeyword(word) ? word + "_" : word;
    }
}
