package gossipkit.tests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * One check of a lab: a jqwik property or example, or a test of JUnit Jupiter, in a class marked {@link Checks}. A test
 * without this annotation is a check too, and names no rule. Its id is the item's, a dot, and the
 * method's name in kebab case: {@code refutation.dead-claim-is-refuted}. The lab's card has its hints by that id.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Check {

    /** The id of the task that it counts for, if that is not the one in {@link Checks}. */
    String task() default "";

    /**
     * The ids of the rules that it checks, as in the lab's card. If there is only one, a failed assertion blames it. That
     * one may be a clause, such as {@code G3.at-most-fanout}, so that the report has the hints of the clause.
     */
    String[] rules();

    /**
     * The probability, at most, that one try fails a right implementation by chance: in its random choices, or in
     * what gets lost. What it follows from stands in the documentation of the check. 0 where no luck is involved.
     */
    double falseAlarm() default 0;

    /** Its hints, if the lab's card has none for it. Unlike the card, a hidden check is never handed out. */
    String[] hints() default {};

    /** Whether it is essential although the lab's card does not say so: if it fails, its item scores 0. */
    boolean essential() default false;

    /**
     * Whether the kit may call this built-in property directly, although it has generators of its own. They never call
     * the tested class, and a replay token can hold their values.
     */
    @API(status = API.Status.INTERNAL)
    boolean direct() default false;
}
