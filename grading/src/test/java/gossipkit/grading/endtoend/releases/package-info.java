/** Holds this kit against what each release offered, which {@code src/test/resources/releases} records. */
package gossipkit.grading.endtoend.releases;
