/** Finds who has handed in what, when, and for which lab. */
package gossipkit.grading.gradebook.handin;
