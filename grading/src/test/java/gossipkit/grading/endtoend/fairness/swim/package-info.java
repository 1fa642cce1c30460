/**
 * An oracle for the fairness of the lab {@code swim}: one submission with a switch for each freedom that the
 * instructions grant. It is written from the instructions alone, so that it shares no assumption with the checks. If it
 * loses points, decide by the instructions which side is wrong; never adapt it to a check.
 */
package gossipkit.grading.endtoend.fairness.swim;
