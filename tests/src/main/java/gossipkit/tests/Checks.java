package gossipkit.tests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The class holds checks, usually those of one item. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Checks {

    /** In place of an item: the checks are the lab's guarantees. They name no rules, and decide the pass but no points. */
    String GUARANTEES = "guarantee";

    /** The id of the item that the checks count for, as in the lab's card. Without it, each names its {@link Check#task}. */
    String value() default "";
}
