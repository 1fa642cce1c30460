/** Asks git what a learner's repository had before the push that started a workflow. */
package gossipkit.grading.push;
