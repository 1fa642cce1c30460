/**
 * Lets ordinary tests use a class in another place as if it were local: with all its constructors and methods, with
 * generics, callbacks and shared arrays. All of it travels as messages through one {@link
 * gossipkit.grading.remote.objects.Port}, which the rest of the kit treats as one member.
 */
package gossipkit.grading.remote.objects;
