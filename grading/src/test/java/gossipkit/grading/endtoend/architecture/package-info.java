/** Rules on the code of the kit itself. */
package gossipkit.grading.endtoend.architecture;
