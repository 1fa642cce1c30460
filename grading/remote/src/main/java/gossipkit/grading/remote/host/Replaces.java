package gossipkit.grading.remote.host;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Names the members of the JDK that a static method stands for. A receiver becomes the first parameter. A parameter of
 * the type Object stands for overloads: with a String, a File or a Charset. In place of a constructor, the method returns
 * the argument for another constructor of that class, or a record with several arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Replaces {

    /** The internal name of a class, a dot, and the name of its method or static field. */
    String[] value();
}
