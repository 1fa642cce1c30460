/** Makes subjects for tests by changing correct ones. */
package gossipkit.grading.endtoend.subjects;
