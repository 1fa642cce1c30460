/** Writes and verifies exercise cards, which describe a lab to a learning platform. */
package gossipkit.grading.instructor.card;
