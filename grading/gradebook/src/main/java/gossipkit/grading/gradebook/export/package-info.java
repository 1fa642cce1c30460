/** Shows the decisions: in tables, in the files to upload, on the screen, and beside those of the last run. */
package gossipkit.grading.gradebook.export;
