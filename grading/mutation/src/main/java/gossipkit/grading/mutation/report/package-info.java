/** The mutation report: its content, its history and its files. */
package gossipkit.grading.mutation.report;
