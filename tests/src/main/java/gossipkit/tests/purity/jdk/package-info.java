/**
 * Substitutes for parts of the JDK that would start threads, draw random numbers, or keep a caller's object in a static
 * cache. They give the same results without that. The gate makes classes call them, so they are in every sandbox: put
 * nothing secret here, and no state.
 */
package gossipkit.tests.purity.jdk;
