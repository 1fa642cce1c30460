package gossipkit.grading.remote.host;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a static method that replaces members of the JDK in rewritten bytecode. A receiver becomes the first parameter.
 * A parameter of type Object covers the overloads for a String, a File or a Charset. A method that replaces a
 * constructor returns the argument for another constructor of that class, or a record with several arguments.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Replaces {

    /** The internal name of a class, a dot, and the name of its method or static field. */
    String[] value();
}
