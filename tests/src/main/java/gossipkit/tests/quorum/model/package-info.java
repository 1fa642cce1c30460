/** The rules of "quorum" for one member, and how a wrong answer is traced to the rule that causes it. */
package gossipkit.tests.quorum.model;
