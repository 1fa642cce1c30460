/** Reads and runs the Maven or Gradle build of a teacher's project, and explains why a project does not build. */
package gossipkit.grading.importer.building;
