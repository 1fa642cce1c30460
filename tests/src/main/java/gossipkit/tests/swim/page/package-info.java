/**
 * One property for each statement of the page "SWIM in ten tasks". They run only in a course that sets
 * {@code rules: page}. Below {@code page}, {@code lab.yaml} has the sentence and the hints of each.
 *
 * <p>A property demands only what both the page and the rules demand, and its {@code @Check} names that rule. It needs
 * only its own task and earlier ones. The code under test is node1. The property plays the other members, and time
 * passes only when the property says so. {@code Scenes} plays it in a quiet cluster, with each {@code Kind} of message
 * and each {@code Past} of a member, and in each {@code Circumstance}.
 */
package gossipkit.tests.swim.page;
