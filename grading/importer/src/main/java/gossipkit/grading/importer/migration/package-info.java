/** Rewrites the imported labs of earlier releases in today's form, once, so that no other package knows theirs. */
package gossipkit.grading.importer.migration;
