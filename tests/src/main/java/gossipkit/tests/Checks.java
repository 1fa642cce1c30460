package gossipkit.tests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/** The class holds checks, usually those of one item. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Checks {

    /** In place of an item: the checks are the lab's guarantees. They name no rules, and decide the pass but no points. */
    String GUARANTEES = "guarantee";

    /** The id of the item that the checks count for, as in the lab's card. Without it, each names its {@link Check#task}. */
    String value() default "";

    /**
     * Whether the class comes with the kit; ignored in a course. Its properties expect any wrong answer, so an exception
     * in one is the kit's fault and gives no score. Its fields and its harness need none of jqwik's lifecycle.
     */
    @API(status = API.Status.INTERNAL)
    boolean builtIn() default false;
}
