/** The ways to get a kit. The classes named {@code *IT} run after {@code package}, because they need its results. */
package gossipkit.grading.endtoend.install;
