/** Small types that know nothing of labs: errors, seeds, hashes, text and files. */
package gossipkit.grading.core.base;
