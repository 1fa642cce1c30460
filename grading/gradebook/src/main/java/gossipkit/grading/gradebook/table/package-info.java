/** Reads tables as people save them: CSV with any common separator and encoding, and Excel workbooks. */
package gossipkit.grading.gradebook.table;
