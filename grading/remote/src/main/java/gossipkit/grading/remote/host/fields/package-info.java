/**
 * Tells which of a member's own fields a call has changed. It runs beside the submission, in the sandbox if there is
 * one, and runs none of the submission's code.
 */
package gossipkit.grading.remote.host.fields;
