/** Tests what failures say was expected against what the reference does with the same calls. */
package gossipkit.grading.mutation.expectations;
