/** The mutation report, which shows instructors how well the checks detect bugs: content, history and files. */
package gossipkit.grading.mutation.report;
